package app;

import kotlin.Unit;
import ledger.InvoicesKt;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** Calls an inline function of another module, which only Kotlin's compiler copies to its callers. */
public class Discarding {
    JdbcTemplate jdbc;

    @Scheduled(cron = "-")
    public void run() {
        InvoicesKt.discardAll(jdbc, () -> Unit.INSTANCE); // expect: UnfencedWrite
    }
}
