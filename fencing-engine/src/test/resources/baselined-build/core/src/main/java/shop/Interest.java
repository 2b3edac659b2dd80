package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Interest implements Chore {
    JdbcTemplate jdbc;

    @Override
    public void perform() {
        jdbc.update("UPDATE account SET balance = balance * 2");
    }
}
