import dev.fencing.annotations.FencedJob;
import org.springframework.jdbc.core.JdbcTemplate;

/** The only apparent caller of each write has an object of another class, so the write is unused code. */
class Steps {

    interface Step<T> {
        void run(T input);
    }

    static class Greeting implements Step<String> {
        public void run(String name) {}
    }

    static class Restock implements Step<Long> {
        JdbcTemplate jdbc;

        public void run(Long id) {
            // expect: UnfencedWrite
            jdbc.update("DELETE FROM parcel WHERE id = ?", id);
        }
    }

    // expect: none
    static class Recount implements Step<Integer> {
        JdbcTemplate jdbc;

        public void run(Integer count) {
            jdbc.update("UPDATE parcel SET weight = ?", count);
        }
    }

    abstract static class Task {
        abstract void work();

        void run() {
            // expect: UnfencedWrite
            work();
        }
    }

    static class Report extends Task {
        void work() {}
    }

    static class Purge extends Task {
        JdbcTemplate jdbc;

        void work() {
            jdbc.update("DELETE FROM parcel");
        }
    }

    static class Job {
        Step<String> greeting;
        Step<Integer> recount;
        Report report;

        // expect: none
        @FencedJob(value = "steps", transactions = FencedJob.Transactions.ONE)
        public void run() {
            greeting.run("all");
            recount.run(1);
            report.run();
        }
    }
}
