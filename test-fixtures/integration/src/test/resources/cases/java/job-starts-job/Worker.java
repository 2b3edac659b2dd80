package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

@Service
class Store {
    @Autowired JdbcTemplate jdbc;

    @ClaimStatement
    public Job claim() {
        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = 1 AND status = 'pending' RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    public void lock(Job job) {
        jdbc.queryForObject("SELECT id FROM jobs WHERE id = ? AND lease_epoch = ? AND status = 'claimed' FOR UPDATE", Long.class, job.id(), job.epoch());
    }

    public void bill(long id) {
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", id);
    }

    public void audit() {
        jdbc.update("INSERT INTO audit VALUES (1)");
    }

    public void auditQuietly() {
        try {
            audit();
        } catch (RuntimeException e) {
            System.err.println(e);
        }
    }
}

@Service
class Dispatcher {
    @Autowired Store store;
    @Autowired Worker worker;
    @Autowired Executor executor;

    public void next() {
        executor.execute(() -> worker.startsNext(store.claim()));
    }

    public void nextWithoutCheck(long id) {
        executor.execute(() -> {
            Job job = store.claim();
            // expect: UnfencedWrite
            store.bill(job.id());
        });
    }

    public void nextAfterWrite(long id) {
        executor.execute(() -> {
            // expect: UnfencedWrite
            store.bill(id);
            worker.startsNext(store.claim());
        });
    }
}

@Service
class Worker {
    @Autowired Store store;
    @Autowired Dispatcher dispatcher;
    @Autowired Executor executor;

    @Transactional
    public void startsNext(Job job) {
        store.lock(job);
        store.audit();
        store.bill(job.id());
        dispatcher.next();
    }

    @Transactional
    public void startsUncheckedJob(Job job) {
        store.lock(job);
        // expect: UnfencedWrite
        billAndStart(job);
    }

    private void billAndStart(Job job) {
        store.bill(job.id());
        dispatcher.nextWithoutCheck(job.id());
    }

    @Transactional
    public void startsWrite(Job job) {
        store.lock(job);
        dispatcher.nextAfterWrite(job.id());
    }

    @Transactional
    public void swallowsInCallee(Job job) {
        store.lock(job);
        store.auditQuietly();
        // expect: UnfencedWrite
        store.bill(job.id());
    }

    @Transactional
    public void swallowsInTask(Job job) {
        store.lock(job);
        executor.execute(() -> store.audit());
        // expect: UnfencedWrite
        store.bill(job.id());
    }
}

@Service
class ByKey {
    @Autowired JdbcTemplate jdbc;

    public void run() {
        for (long id : jdbc.queryForList("SELECT id FROM jobs", Long.class)) finish(id, claim(id));
    }

    @ClaimStatement
    public long claim(long id) {
        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
    }

    public void finish(long id, @FencingEpoch long epoch) {
        if (jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", id, epoch) == 0) throw new IllegalStateException();
    }
}
