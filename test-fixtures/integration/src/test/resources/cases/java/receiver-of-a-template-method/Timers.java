package com.example.depot;

import dev.fencing.annotations.FencedJob;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Timers {

    abstract static class Timer {
        abstract void work(String tenant);

        void direct() {
            work("a");
        }

        void byReference() {
            List.of("a").forEach(this::work);
        }

        void inAnonymousClass() {
            List.of("a").forEach(new Consumer<String>() {
                @Override
                public void accept(String tenant) {
                    work(tenant);
                }
            });
        }
    }

    static class Purge extends Timer {
        JdbcTemplate jdbc;

        @Override
        void work(String tenant) {
            jdbc.update("DELETE FROM parcel");
        }

        @Scheduled(fixedDelay = 1000)
        void tick() {
            // expect: UnfencedWrite
            super.direct();

            // expect: UnfencedWrite
            byReference();

            // expect: UnfencedWrite
            inAnonymousClass();
        }
    }

    static class Report extends Timer {
        @Override
        void work(String tenant) {}

        // expect: none
        @Scheduled(fixedDelay = 1000)
        void tick() {
            super.direct();
            this.direct();
            byReference();
            inAnonymousClass();
            List.of(1).forEach(each -> direct());
        }
    }

    /** Only one subclass uses another pool. */
    static class Store {
        JdbcTemplate jdbc;

        JdbcTemplate template() {
            return jdbc;
        }

        void clear() {
            template().update("DELETE FROM parcel");
        }
    }

    static class Parcels extends Store {}

    static class Archive extends Store {
        @Qualifier("archive")
        JdbcTemplate archive;

        @Override
        JdbcTemplate template() {
            return archive;
        }
    }

    static class Job {
        Parcels parcels;
        Archive archive;

        @FencedJob(value = "clear", transactions = FencedJob.Transactions.ONE)
        public void run() {
            // expect: none
            parcels.clear();

            // expect: UnfencedWrite
            archive.clear();

            // expect: none
            checked(parcels::clear);
        }

        private void checked(Runnable work) {
            if (work == null || Objects.isNull(work)) {
                return;
            }
            org.springframework.util.Assert.notNull(work, "work");
            work.run();
        }
    }
}
