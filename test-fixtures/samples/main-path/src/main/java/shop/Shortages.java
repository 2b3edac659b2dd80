package shop;

import dev.fencing.annotations.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@FencedTable(value = "shortage", fence = Fence.TRANSACTION, requestsMayWrite = true)
public class Shortages {
    @Autowired JdbcTemplate jdbc;

    @Scheduled(cron = "${shortages.cron:@hourly}")
    @FencedJob(value = "shortages", transactions = FencedJob.Transactions.EACH)
    @Transactional
    public void run() {
        jdbc.update("DELETE FROM shortage");
        jdbc.update("INSERT INTO shortage (sku) SELECT sku FROM inventory WHERE quantity < 10");
    }
}
