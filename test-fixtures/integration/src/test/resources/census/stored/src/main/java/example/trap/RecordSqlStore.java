package example.trap;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class RecordSqlStore {
    @Autowired
    JdbcTemplate jdbc;

    record Step(String sql) {}

    static final Step RESET = new Step("UPDATE account SET balance = 0");

    public void reset() {
        jdbc.update(RESET.sql());
    }
}
