package example.trap;

import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class ListSqlStore {
    @Autowired
    JdbcTemplate jdbc;

    static final List<String> STEPS = List.of("UPDATE account SET balance = 0", "DELETE FROM account");

    public void reset() {
        STEPS.forEach(jdbc::update);
    }
}
