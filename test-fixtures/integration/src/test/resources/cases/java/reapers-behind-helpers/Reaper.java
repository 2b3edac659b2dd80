package example;

import java.util.function.LongConsumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Reaper {
    Jobs jobs;
    JobMapper mapper;
    JdbcTemplate jdbc;
    LongConsumer mailer;

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reap() {
        for (Job job : jobs.expired()) {
            if (releaseOne(job)) {
                mailer.accept(job.id());
            }
        }
        jobs.expired().forEach(job -> jobs.releaseByValues(job.id(), job.epoch()));
        jobs.releaseAll(jobs.expired());
    }

    boolean releaseOne(Job job) {
        return jobs.release(job);
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reapByReference() {
        jobs.expired().forEach(jobs::release);
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reapByMapper() {
        for (Seen seen : mapper.expired()) {
            mapper.free(seen.id(), seen.leaseEpoch());
        }
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reapByMarkedMapper() {
        for (Seen seen : mapper.expired()) {
            mapper.freeMarked(seen.id(), seen.leaseEpoch());
        }
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reapRows() {
        mapper.expired().forEach(mapper::freeRow);
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reapInHelper() {
        for (Seen seen : mapper.expired()) {
            free(seen);
        }
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void reapBeans() {
        for (Row row : mapper.expiredRows()) {
            mapper.freeBean(row);
        }
    }

    @Scheduled(fixedDelay = 1000)
    public void reapChangedBeans() {
        for (Row row : mapper.expiredRows()) {
            row.setLeaseEpoch(mapper.epochOf(row.getId()));
            mapper.freeChanged(row.getId(), row.getLeaseEpoch());
        }
    }

    private void free(Seen seen) {
        jdbc.update(Jobs.FREE, seen.id(), seen.leaseEpoch());
    }

    // The mail is also sent if the holder has finished meanwhile.
    // expect: FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapAndMail() {
        for (Job job : jobs.expired()) {
            jobs.releaseSilently(job);
            mailer.accept(job.id());
        }
    }

    // expect: FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapByMapperAndMail() {
        for (Seen seen : mapper.expired()) {
            int rows = mapper.freeMarked(seen.id(), seen.leaseEpoch());
            mailer.accept(seen.id());
        }
    }

    // expect: FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapInHelperAndMail() {
        for (Job job : jobs.expired()) {
            releaseOne(job);
            mailer.accept(job.id());
        }
    }

    // One caller passes a job whose lease is running, so neither is proved.
    // expect: EpochNotFromClaim, EpochNotFromClaim, FencedResultIgnored, FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapRunning() {
        jobs.expired().forEach(job -> jobs.releaseRunning(job));
        jobs.running().forEach(job -> jobs.releaseRunning(job));
    }

    // expect: EpochNotFromClaim, FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapOtherKey() {
        jobs.expired().forEach(job -> jobs.releaseOther(job.id() - 1, job.epoch()));
    }

    // expect: EpochNotFromClaim, FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapSuccessor() {
        mapper.expired().forEach(seen -> mapper.freeNext(seen.id(), seen.leaseEpoch() + 1));
    }

    // expect: EpochNotFromClaim, FencedResultIgnored
    @Scheduled(fixedDelay = 1000)
    public void reapFinished() {
        jobs.expired().forEach(job -> jobs.releaseFinished(job));
    }

    // None of these only ends the claim.
    // expect: EpochNotFromClaim, EpochNotFromClaim, EpochNotFromClaim
    @Scheduled(fixedDelay = 1000)
    public void takeOver() {
        for (Job job : jobs.expired()) {
            if (jobs.renew(job)
                    && jobs.touch(job)
                    && jobs.releaseAndRenew(job)) {
                mailer.accept(job.id());
            }
        }
    }
}
