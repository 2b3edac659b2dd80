package example.trap;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class YamlSqlStore {
    @Autowired
    JdbcTemplate jdbc;

    private final String sql;

    YamlSqlStore(@Value("${statements.account.close}") String sql) {
        this.sql = sql;
    }

    public void reset() {
        jdbc.update(sql);
    }
}
