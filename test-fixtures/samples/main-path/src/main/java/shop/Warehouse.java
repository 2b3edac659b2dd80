package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Warehouse {
    private final JdbcTemplate jdbc;

    Warehouse(JdbcTemplate jdbc) { this.jdbc = jdbc; }

    public int count(String sku) {
        return jdbc.queryForObject("SELECT COALESCE(SUM(amount), 0) FROM movement WHERE sku = ?", Integer.class, sku);
    }
}
