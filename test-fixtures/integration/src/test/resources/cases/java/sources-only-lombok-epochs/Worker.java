package com.example.beans;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.RequiredArgsConstructor;
import lombok.Value;
import org.springframework.jdbc.core.BeanPropertyRowMapper;
import org.springframework.jdbc.core.JdbcTemplate;

@Getter
class Job {
    private final long id;
    private final long epoch;

    @Builder
    Job(long id, @FencingEpoch long epoch) {
        this.id = id;
        this.epoch = epoch;
    }
}

@Data
class JobRow {
    private long id;
    private long leaseEpoch;
}

@Value
@Builder
class Order {
    String name;
    Job job;
}

@Data
class Context {
    private Job job;
}

@RequiredArgsConstructor
class Task implements Runnable {
    private static int made;
    private final Worker worker;
    private final Job job;

    @Override
    public void run() {
        worker.finish(job);
    }
}

class Worker {

    private static final String CLAIM = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'new' RETURNING id, lease_epoch";
    private static final String FINISH = "UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'";

    JdbcTemplate jdbc;
    Executor pool;
    Consumer<JobRow> handler;

    class Finishing implements Consumer<JobRow> {
        public void accept(JobRow job) {
            finishRow(job);
        }
    }

    @ClaimStatement
    List<Job> claim() {
        return jdbc.query(CLAIM, (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    @ClaimStatement
    List<JobRow> claimRows() {
        return jdbc.query(CLAIM, new BeanPropertyRowMapper<>(JobRow.class));
    }

    Job find() {
        return jdbc.queryForObject("SELECT * FROM jobs", (row, n) -> Job.builder().id(1).epoch(row.getLong("lease_epoch")).build());
    }

    void finish(Job job) {
        if (jdbc.update(FINISH, job.getId(), job.getEpoch()) == 0) throw new IllegalStateException();
    }

    void finishRow(JobRow job) {
        if (jdbc.update(FINISH, job.getId(), job.getLeaseEpoch()) == 0) throw new IllegalStateException();
    }

    // expect: none
    void claimed() {
        for (Job job : claim()) {
            Context context = new Context();
            context.setJob(Job.builder().id(job.getId()).epoch(job.getEpoch()).build());
            pool.execute(new Task(this, Order.builder().job(context.getJob()).name("a").build().getJob()));
        }
    }

    // expect: none
    void claimedRows() {
        for (JobRow job : claimRows()) finishRow(job);
    }

    // expect: EpochNotFromClaim
    void foundRow() {
        handler.accept(jdbc.queryForObject("SELECT * FROM jobs", new BeanPropertyRowMapper<>(JobRow.class)));
    }

    // expect: EpochNotFromClaim
    void foundInATask() {
        pool.execute(new Task(this, find()));
    }

    // expect: EpochNotFromClaim
    void foundInABuilder() {
        Object order = Order.builder().job(find()).name("a").build();
        take(order);
    }

    // expect: EpochNotFromClaim
    void foundInABean(Context context) {
        context.setJob(find());
        finish(context.getJob());
    }

    void take(Object order) {
        finish(((Order) order).getJob());
    }
}
