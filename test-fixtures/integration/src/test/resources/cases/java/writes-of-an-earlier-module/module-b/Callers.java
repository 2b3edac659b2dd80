package com.example.depot;

import dev.fencing.annotations.FencedJob;
import org.springframework.scheduling.annotation.Scheduled;

class Callers {
    Dao dao;
    Rows rows;
    Counter counter;

    // expect: none
    @FencedJob(value = "close", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        dao.close(1);
        rows.purge();
        counter.close();
    }

    @Scheduled(cron = "@daily")
    public void unfenced() {
        // expect: none
        dao.log();

        // expect: UnfencedWrite
        dao.close(1);

        // expect: UnfencedWrite
        rows.purge();

        // expect: UnfencedWrite
        counter.close();
    }

    static class Nightly extends Template {
        Counter counter;

        // expect: UnfencedWrite
        @Override
        void work() {
            counter.close();
        }
    }

    static class Fenced extends FencedTemplate {
        Dao dao;

        // expect: none
        @Override
        void step() {
            dao.close(1);
        }
    }
}
