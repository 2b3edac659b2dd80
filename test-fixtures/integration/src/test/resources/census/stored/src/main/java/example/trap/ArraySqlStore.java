package example.trap;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class ArraySqlStore {
    @Autowired
    JdbcTemplate jdbc;

    static final String[] STEPS = {"UPDATE account SET balance = 0"};

    public void reset() {
        for (String step : STEPS) {
            jdbc.update(step);
        }
    }
}
