package example.trap;

import dev.fencing.annotations.FencedJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class GoodEnumRunner {
    @Autowired
    JdbcTemplate jdbc;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "goodenumrunner", transactions = FencedJob.Transactions.ONE)
    public void run() throws Exception {
        EnumRunnerStore.RESET.runOn(jdbc);
    }
}
