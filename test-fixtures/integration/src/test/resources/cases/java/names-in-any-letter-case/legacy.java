package example.depot;

import org.springframework.jdbc.core.JdbcTemplate;

class legacy {
    static void close(JdbcTemplate jdbc) {
        jdbc.update("UPDATE crate SET open = false");
    }
}
