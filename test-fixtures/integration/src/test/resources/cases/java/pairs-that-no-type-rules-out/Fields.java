package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.jdbc.core.JdbcTemplate;

/** Two classes have a field of one name. Another file gives one of them a second pool, through a subclass. */
public class Fields {
    public static class Parcels {
        JdbcTemplate template;

        @FencedJob(value = "own", transactions = FencedJob.Transactions.ONE)
        public void run() {
            // expect: none
            template.update("DELETE FROM parcel");
        }
    }

    public static class Archive {
        JdbcTemplate template;

        @FencedJob(value = "archive", transactions = FencedJob.Transactions.ONE)
        public void run() {
            // expect: UnfencedWrite
            template.update("DELETE FROM parcel");
        }
    }

    public static class OldArchive extends Archive {}
}
