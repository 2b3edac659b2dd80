package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Nightly {
    Accounts accounts;
    AccountMapper mapper;

    @Scheduled(cron = "@daily")
    public void reset() {
        accounts.reset();
    }

    @Scheduled(cron = "@daily")
    public void credit() {
        accounts.credit(1);
    }

    @Scheduled(cron = "@daily")
    public void archive() {
        mapper.archive();
    }

    @FencedJob(value = "close", transactions = FencedJob.Transactions.ONE)
    public void close() {
        accounts.close(1);
    }
}
