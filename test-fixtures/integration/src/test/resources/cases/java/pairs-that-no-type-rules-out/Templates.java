package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** Only one subclass writes. A call of the template method reaches it on every type that its objects may have. */
public class Templates {
    interface Task {
        void start();
    }

    interface Urgent extends Task {}

    abstract static class Base implements Task {
        @Override
        public void start() {
            work();
        }

        abstract void work();
    }

    static class Purge extends Base {
        JdbcTemplate jdbc;

        @Override
        void work() {
            jdbc.update("DELETE FROM parcel");
        }
    }

    static class UrgentPurge extends Purge implements Urgent {}

    static class Report extends Base {
        @Override
        void work() {}
    }

    public static class Timers {
        Base base;
        Purge purge;
        UrgentPurge heir;
        Urgent urgent;
        Report report;

        @FencedJob(value = "purge", transactions = FencedJob.Transactions.ONE)
        public void fenced() {
            purge.start();
        }

        // expect: none
        @Scheduled(fixedDelay = 1000)
        void sibling() {
            report.start();
        }

        @Scheduled(fixedDelay = 1000)
        void baseClass() {
            // expect: UnfencedWrite
            base.start();
        }

        @Scheduled(fixedDelay = 1000)
        void subclass() {
            // expect: UnfencedWrite
            heir.start();
        }

        @Scheduled(fixedDelay = 1000)
        void interfaceOfSubclass() {
            // expect: UnfencedWrite
            urgent.start();
        }
    }
}
