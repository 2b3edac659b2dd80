package shop;

import dev.fencing.annotations.FencedJob;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.Observation;
import java.util.concurrent.Executor;
import org.jooq.DSLContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** One class of a library can have methods that run a callback at once, and others that keep it. */
public class Nightly {
    JdbcTemplate jdbc;
    DSLContext sql;
    Executor pool;
    Timer timer;
    Observation observation;
    MeterRegistry meters;

    @FencedJob(value = "now", transactions = FencedJob.Transactions.ONE)
    public void now() {
        timer.record(() -> { jdbc.update("UPDATE invoice SET total = 1"); });
        observation.observe(() -> { jdbc.update("UPDATE invoice SET total = 2"); });
        timer.wrap(() -> { jdbc.update("UPDATE invoice SET total = 3"); }).run();
    }

    @FencedJob(value = "later", transactions = FencedJob.Transactions.ONE)
    public void later() {
        // expect: UnfencedWrite
        pool.execute(timer.wrap(() -> { jdbc.update("UPDATE invoice SET total = 4"); }));

        // expect: UnfencedWrite
        pool.execute(observation.wrap(() -> { jdbc.update("UPDATE invoice SET total = 5"); }));

        // expect: UnfencedWrite
        Gauge.builder("cleared", () -> jdbc.update("UPDATE invoice SET total = 6")).register(meters);

        // expect: UnfencedWrite
        sql.transactionAsync(inner -> jdbc.update("UPDATE invoice SET total = 7"));
    }
}
