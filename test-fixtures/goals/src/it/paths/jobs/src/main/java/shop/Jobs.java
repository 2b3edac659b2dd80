package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Jobs {
    Accounts accounts;

    @FencedJob(value = "close", transactions = FencedJob.Transactions.ONE)
    public void close() {
        accounts.close();
    }

    @Scheduled(cron = "@daily")
    public void reset() {
        accounts.reset();
    }
}
