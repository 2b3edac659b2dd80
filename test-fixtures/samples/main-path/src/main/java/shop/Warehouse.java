package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Warehouse {
    @Autowired JdbcTemplate jdbc;

    public int count(String sku) {
        return jdbc.queryForObject("SELECT COALESCE(SUM(amount), 0) FROM movement WHERE sku = ?", Integer.class, sku);
    }
}
