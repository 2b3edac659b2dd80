package example.trap;

import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class MapSqlStore {
    @Autowired
    JdbcTemplate jdbc;

    private static final Map<String, String> SQL =
            Map.of("reset", "UPDATE account SET balance = 0", "count", "SELECT count(*) FROM account");

    public void reset() {
        jdbc.update(SQL.get("reset"));
    }

    public void count() {
        jdbc.execute(SQL.get("count"));
    }
}
