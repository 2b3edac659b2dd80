package com.example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Dao {
    JdbcTemplate jdbc;

    void close(long id) {
        jdbc.update("UPDATE parcel SET open = false WHERE id = " + id);
    }

    void log() {
        System.out.println("Could not update parcel with this id.");
    }
}

interface Rows {
    @Update("DELETE FROM parcel")
    void purge();
}

interface Counter {
    void close();
}

@NonJobWriter(tables = "parcel", reason = "the counter's web page")
class WebCounter implements Counter {
    Dao dao;

    @Override
    public void close() {
        dao.close(1);
    }
}

abstract class Template {
    @Scheduled(cron = "@daily")
    public void run() {
        work();
    }

    abstract void work();
}

abstract class FencedTemplate {
    @FencedJob(value = "template", transactions = FencedJob.Transactions.ONE)
    public void run() {
        step();
    }

    abstract void step();
}
