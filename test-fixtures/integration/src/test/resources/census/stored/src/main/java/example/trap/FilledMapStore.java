package example.trap;

import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class FilledMapStore {
    @Autowired
    JdbcTemplate jdbc;

    private final Map<String, String> sql = new HashMap<>();

    FilledMapStore() {
        sql.put("reset", "UPDATE account SET balance = 0");
    }

    public void run(String name) {
        jdbc.update(sql.get(name));
    }
}
