package com.example.carried;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

class Registry {

    private final Map<Long, Job> running = new ConcurrentHashMap<>();
    private Jobs jobs;

    // expect: none
    void begin(long id) {
        for (Job job : jobs.claim(id)) {
            long quantity = jobs.count(id);
            running.put(id, job);
            jobs.write(job, quantity);
            running.remove(id);
        }
    }

    // expect: EpochNotFromClaim
    void fetchedAfterTheWork(long id) {
        long quantity = jobs.count(id);
        jobs.write(running.get(id), quantity);
    }

    // expect: EpochNotFromClaim
    void fetchedByAHelper(long id, long quantity) {
        find(id).ifPresent(job -> jobs.write(job, quantity));
    }

    // expect: EpochNotFromClaim
    void removed(long id, long quantity) {
        Job job = running.remove(id);
        long twice = 2 * quantity;
        jobs.write(job, twice);
    }

    // expect: none
    void fetchedBeforeTheWork(long id) {
        Job job = running.get(id);
        long quantity = jobs.count(id);
        jobs.write(job, quantity);
    }

    // expect: none
    void heartbeat(Instant until) {
        running.values().forEach(job -> jobs.renew(job, until));
    }

    // expect: none
    void renewsBesideItsOwnClaim(Job job, long quantity, Instant until) {
        jobs.renew(running.get(job.id()), until);
        jobs.write(job, quantity);
    }

    Optional<Job> find(long id) {
        return Optional.ofNullable(running.get(id));
    }
}
