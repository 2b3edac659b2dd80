package shop;

import dev.fencing.annotations.FencingEpoch;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The accessor of its epoch has the name of a collection's method. */
@Service
class Counted {
    record Attempt(long id, @FencingEpoch int count) {}

    @Autowired Jobs jobs;
    @Autowired Counted proxy;

    @Transactional
    public void complete(Attempt attempt) {
        Job job = jobs.lock(attempt.id()).orElseThrow();
        if (job.status == Job.Status.RUNNING && job.attempts == attempt.count()) job.status = Job.Status.DONE;
    }

    @Scheduled(fixedDelay = 1000)
    public void reloads() {
        Job job = jobs.findById(1L).orElseThrow();
        // expect: EpochNotFromClaim
        proxy.complete(new Attempt(job.getId(), job.getAttempts()));
    }
}
