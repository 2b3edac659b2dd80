import java.util.*;
import java.util.concurrent.*;

class Worker {
    Jobs jobs;
    JdbcJobs jdbc;
    JobMapper mapper;
    Steps steps;
    BlockingQueue<Job> queue;

    // expect: none
    boolean claimed() {
        return jobs.finish(steps.first().titled("a"));
    }

    // expect: none
    boolean claimedCandidate() {
        return jobs.finish(steps.take(jobs.all().get(0)));
    }

    // expect: none
    int claimedBatch() {
        return jobs.finishAll(jobs.claim());
    }

    // expect: none
    int claimedElement() {
        return mapper.clear(jobs.claim().get(0).epoch());
    }

    // expect: none
    boolean claimedCommand() {
        return steps.run(new Steps.Command("a", steps.first()));
    }

    // expect: none
    boolean foundThenClaimed() {
        Job job = mapper.find(1);
        job = steps.take(job);
        return jobs.finish(job);
    }

    // expect: none
    int readByOwnEpoch(Job job) {
        return mapper.finish(mapper.findOwn(job.id(), job.epoch()));
    }

    // expect: none
    boolean fromQueue() throws InterruptedException {
        return jobs.finish(queue.take());
    }

    // expect: none
    String notPresented() {
        jobs.add(Job.pending(1));
        mapper.add(new Job(2, "", 0));
        return steps.show(mapper.find(1));
    }

    // expect: none
    int claimedNumber() {
        return mapper.clear(jdbc.claimNumber(1));
    }

    // expect: none
    int madeOfClaimedNumber() {
        return mapper.finish(JdbcJobs.of(1, jdbc.claimNumber(1)));
    }

    // expect: EpochNotFromClaim
    int count() {
        return mapper.clear(jdbc.claimCount(1));
    }

    // expect: EpochNotFromClaim
    boolean reloaded() {
        return jobs.finish(steps.reload(steps.first()));
    }

    // expect: EpochNotFromClaim
    boolean foundAndCopied() {
        return jobs.finish(mapper.find(1).titled("a"));
    }

    // expect: EpochNotFromClaim
    boolean computed(Job job) {
        return jobs.finish(job.next());
    }

    // expect: EpochNotFromClaim
    boolean made() {
        return jobs.finish(new Job(1, "", 7));
    }

    // expect: EpochNotFromClaim
    boolean madeByFactory() {
        return jobs.finish(Job.pending(1));
    }

    // expect: EpochNotFromClaim
    int foundByMapper() {
        return mapper.finish(mapper.find(1));
    }

    // expect: EpochNotFromClaim
    int foundForPredicate() {
        return mapper.clear(Objects.requireNonNull(mapper.find(1)).epoch());
    }

    // expect: EpochNotFromClaim
    boolean foundInCommand() {
        return steps.run(new Steps.Command("a", mapper.find(1)));
    }

    // expect: EpochNotFromClaim
    int foundBatch() {
        return jobs.finishAll(jobs.all().stream().filter(job -> job.id() > 0).toList());
    }

    // expect: EpochNotFromClaim
    int foundInList() {
        List<Job> list = new ArrayList<>();
        list.add(mapper.find(1));
        return jobs.finishAll(list);
    }

    // expect: EpochNotFromClaim
    boolean foundInLoop() {
        for (Job job : jobs.all()) {
            return jobs.finish(job);
        }
        return false;
    }

    // expect: EpochNotFromClaim
    boolean foundByReference() {
        return jobs.find(1).map(jobs::finish).orElse(false);
    }

    // expect: EpochNotFromClaim
    int foundEpochByReference() {
        return mapper.clear(jobs.find(1).map(Job::epoch).orElseThrow());
    }

    // expect: EpochNotFromClaim
    boolean foundOnOnePath(boolean again) {
        Job job = steps.first();
        if (again) {
            job = mapper.find(job.id());
        }
        return jobs.finish(job);
    }

    // expect: EpochNotFromClaim
    boolean foundAsFallback() {
        return jobs.finish(jobs.claim().stream().findFirst().orElseGet(() -> mapper.find(1)));
    }

    // expect: EpochNotFromClaim
    boolean foundInBackground() {
        return jobs.finish(CompletableFuture.supplyAsync(() -> mapper.find(1)).join());
    }
}
