package shop;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
@FencedTable(value = "account", fence = Fence.TRANSACTION)
public class Accounts {
    JdbcTemplate jdbc;

    public void reset() {
        jdbc.update("UPDATE account SET balance = 0");
    }

    public void close() {
        jdbc.update("DELETE FROM account WHERE balance = 0");
    }
}
