import jakarta.persistence.EntityManager;
import java.util.Queue;

class Worker {
    Claims claims;
    JobRepository jobs;
    EntityManager manager;
    Queue<JobRow> queue;

    boolean process(JobRow job) {
        return claims.finish(job);
    }

    // expect: none
    boolean claimed() {
        return process(claims.claim(1).orElseThrow());
    }

    // expect: none
    boolean claimedInLambda() {
        return claims.claim(1).map(job -> process(job)).orElse(false);
    }

    // expect: none
    boolean claimedByReference() {
        return claims.claim(1).map(this::process).orElse(false);
    }

    // expect: UnverifiableEpoch
    boolean fromQueue() {
        return process(queue.remove());
    }

    // expect: EpochNotFromClaim
    boolean foundByRepository() {
        return process(jobs.findById(1L).orElseThrow());
    }

    // expect: EpochNotFromClaim
    boolean foundByManager() {
        return process(manager.find(JobRow.class, 1L));
    }

    // expect: EpochNotFromClaim
    boolean foundByQuery() {
        return process(manager.createQuery("SELECT j FROM JobRow j", JobRow.class).getSingleResult());
    }

    // expect: EpochNotFromClaim
    boolean refreshed() {
        JobRow job = claims.claim(1).orElseThrow();
        manager.refresh(job);
        return process(job);
    }

    // expect: UnfencedAcknowledgement
    int cancelsOwn() {
        JobRow job = claims.claim(1).orElseThrow();
        return jobs.cancel(job.id);
    }

    // expect: none
    int request(long id) {
        return jobs.cancel(id);
    }
}
