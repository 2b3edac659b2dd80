package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.UnfencedWriteAllowed;
import jakarta.persistence.EntityManager;
import java.time.Instant;

class Queue {
    Tasks tasks;
    EntityManager entities;

    // expect: none
    void enqueue() {
        Task task = new Task();
        task.heldUntil = Instant.now();
        add(task);
        entities.persist(new Task());
        tasks.findById(1L).orElseThrow().progress++;
    }

    // expect: none
    void add(Task task) {
        tasks.save(task);
    }

    // expect: none
    @ClaimStatement
    long take(long id, long seen) {
        int count = entities.createQuery("update Task t set t.phase = example.Task.Phase.RUNNING, t.claimCount = :seen + 1,"
                        + " t.heldUntil = current_timestamp + 30 second"
                        + " where t.id = :id and t.claimCount = :seen and t.phase = example.Task.Phase.WAITING")
                .setParameter("id", id)
                .setParameter("seen", seen)
                .executeUpdate();
        if (count == 0) {
            throw new IllegalStateException("taken");
        }
        return seen + 1;
    }

    // Two workers load the same row, and both store the next epoch.
    // expect: UnfencedClaim
    @ClaimStatement
    long takeLoaded(long id) {
        return ++entities.find(Task.class, id).claimCount;
    }

    // expect: UnfencedAcknowledgement
    void finishAndSave(long id) {
        Task task = tasks.findById(id).orElseThrow();
        task.finish();
        tasks.save(task);
    }

    // expect: UnfencedAcknowledgement
    public void restore(Task detached) {
        entities.merge(detached);
    }

    // expect: UnfencedAcknowledgement
    void remove(long id) {
        entities.remove(entities.find(Task.class, id));
    }

    // expect: FencedResultIgnored
    void finish(long id, @FencingEpoch long epoch) {
        tasks.finish(id, epoch);
        entities.flush();
    }

    // expect: none
    @UnfencedWriteAllowed(tables = "task", reason = "the workers are stopped")
    void reset() {
        tasks.deleteAll();
    }
}
