package shop;

import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
@FencedTable(value = "shortage", fence = Fence.TRANSACTION)
public class Shortages {
    private final JdbcTemplate jdbc;

    Shortages(JdbcTemplate jdbc) { this.jdbc = jdbc; }

    @Scheduled(cron = "${shortages.cron:@hourly}")
    @FencedJob(value = "shortages", transactions = FencedJob.Transactions.EACH)
    public void run() {
        jdbc.update("DELETE FROM shortage");
        jdbc.update("INSERT INTO shortage SELECT sku FROM inventory WHERE quantity < 10");
    }
}
