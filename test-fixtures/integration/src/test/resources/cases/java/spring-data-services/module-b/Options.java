package shop;

import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.spring.*;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Isolation;

class Options {
    private NamedLeases leases;
    FencedJobs jobs;
    FencedTransactions transactions;
    JdbcTemplate jdbc;
    Lines lines;

    @Scheduled(cron = "@daily")
    void nightly() throws Exception {
        jobs.withIsolation(Isolation.SERIALIZABLE).runIfFree("a", tx -> lines.getReferenceById(1L).amount++);

        var slow = jobs.withMinInterval(Duration.ofMinutes(5)).withIsolation(Isolation.REPEATABLE_READ);
        slow.runIfFree("a", tx -> jdbc.update("DELETE FROM line"));

        leases.runIfFree("a", "worker", Duration.ofMinutes(1), execution -> {
            transactions.withIsolation(Isolation.SERIALIZABLE).runInTransaction(execution, tx -> lines.deleteAll());

            // expect: UnfencedWrite
            lines.deleteAll();
        });
    }
}
