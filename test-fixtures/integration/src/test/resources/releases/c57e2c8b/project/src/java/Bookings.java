import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.NonJobWriter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Bookings {
    Corrections corrections;
    Totals totals;

    @Scheduled(cron = "0 0 3 * * *")
    public void nightly() {
        corrections.clear();
    }

    @Scheduled(cron = "0 0 4 * * *")
    public void recount() {
        totals.raise();
    }

    public void onSignal() {
        corrections.clear();
    }

    @Scheduled(cron = "0 0 5 * * *")
    @FencedJob("close")
    public void close() {
        totals.raise();
    }

    @NonJobWriter(tables = "ledger", reason = "corrections")
    static class Corrections {
        JdbcTemplate jdbc;

        public void clear() {
            jdbc.update("DELETE FROM ledger WHERE total = 0");
        }
    }

    static class Totals {
        JdbcTemplate jdbc;

        public void raise() {
            jdbc.update("UPDATE ledger SET total = total + 1");
        }

        @FencedWrite("ledger")
        public void halve() {
            jdbc.update("UPDATE ledger SET total = total / 2");
        }
    }
}
