package example;

import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

@Service
class Store {
    @Autowired JdbcTemplate jdbc;

    public boolean holds(Job job) {
        return !jdbc.queryForList("SELECT id FROM jobs WHERE id = ? AND lease_epoch = ? AND status = 'claimed' FOR UPDATE", job.id(), job.epoch()).isEmpty();
    }

    public void lock(Job job) {
        if (!holds(job)) throw new IllegalStateException();
    }

    public boolean complete(Job job) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job.id(), job.epoch()) == 1;
    }

    public void bill(long id) {
        jdbc.update("DELETE FROM invoice WHERE id = ?", id);
    }

    public void enqueue(long parent) {
        jdbc.update("INSERT INTO jobs (parent, status) VALUES (?, 'pending')", parent);
    }

    public void tryToCount() {
        try {
            jdbc.update("UPDATE statistics SET runs = runs + 1");
        } catch (RuntimeException ignored) {
        }
    }

    public Job next(List<Job> jobs) {
        return jobs.get(jobs.size() / 2);
    }
}

/** The proof reaches each call several times. In the wrong workers, the first visit is harmless. */
@Service
class Worker {
    @Autowired Store store;

    @Transactional
    public void unusedVariableChanges(Job job, Job other, int rounds) {
        store.lock(job);
        long id = job.id();
        for (int i = 0; i < rounds; i++) {
            store.bill(job.id());
            id = other.id();
        }
    }

    @Transactional
    public void argumentChanges(Job job, Job other, int rounds) {
        store.lock(job);
        long id = job.id();
        for (int i = 0; i < rounds; i++) {
            // expect: UnfencedWrite
            store.bill(id);
            id = other.id();
        }
    }

    @Transactional
    public void variableChangesAroundTheCall(Job job, Job other, int rounds) {
        store.lock(job);
        long id = job.id();
        for (int i = 0; i < rounds; i++) {
            store.lock(job);
            // expect: UnfencedWrite
            store.bill(id);
            id = other.id();
        }
    }

    @Transactional
    public void capturedVariableChanges(Job job, Job other, int rounds) {
        store.lock(job);
        long id = job.id();
        for (int i = 0; i < rounds; i++) {
            long current = id;
            // expect: UnfencedWrite
            run(() -> store.bill(current));
            id = other.id();
        }
    }

    @Transactional
    public void lockIsLost(Job job, int rounds) {
        store.lock(job);
        for (int i = 0; i < rounds; i++) {
            // expect: UnfencedWrite
            store.bill(job.id());
            store.tryToCount();
        }
    }

    @Transactional
    public void calleeGivesEachJob(List<Job> jobs, int rounds) {
        for (int i = 0; i < rounds; i++) {
            Job job = store.next(jobs);
            store.lock(job);
            store.bill(job.id());
        }
    }

    @Transactional
    public void calleeRetiresThePreviousJob(List<Job> jobs, int rounds) {
        long previous = 0;
        for (int i = 0; i < rounds; i++) {
            Job job = store.next(jobs);
            if (i % 2 == 1) {
                store.lock(job);
                // expect: UnfencedWrite
                store.bill(previous + job.id());
            }
            previous = job.id();
        }
    }

    public void enqueuesAsHolder(Job job) {
        boolean isDone = store.complete(job);
        if (isDone) store.enqueue(job.id());
    }

    public boolean enqueuesAfterMiss(Job job) {
        boolean isDone = store.complete(job);
        // expect: FencedOutSwallowed
        store.enqueue(job.id());
        return isDone;
    }

    public boolean missOutlivesTheCall(Job job, Job other) {
        boolean isDone = store.complete(job);
        store.enqueue(other.id());

        // expect: FencedOutSwallowed
        store.enqueue(job.id());
        return isDone;
    }

    @Transactional
    public void optionalHasOneRound(Job job, Optional<String> note) {
        store.lock(job);
        note.ifPresent(each -> {
            store.bill(job.id());
            store.tryToCount();
        });
    }

    @Transactional
    public void itsStreamMayHaveMore(Job job, Optional<List<String>> notes) {
        store.lock(job);
        notes.stream().flatMap(List::stream).forEach(each -> {
            // expect: UnfencedWrite
            store.bill(job.id());
            store.tryToCount();
        });
    }

    @Transactional
    public void optionalMayBeEmpty(Job job, Optional<String> note) {
        note.ifPresent(each -> store.lock(job));
        // expect: UnfencedWrite
        store.bill(job.id());
    }

    private static void run(Runnable work) {
        work.run();
    }
}
