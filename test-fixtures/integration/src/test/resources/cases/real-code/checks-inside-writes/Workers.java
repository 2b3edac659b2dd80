package billing;

import billing.Jobs.Job;
import java.util.List;

class Workers {
    Jobs jobs;

    void sameJob(Job job, Job other) {
        jobs.store(job, job.id());
    }

    void otherJob(Job job, Job other) {
        // expect: UnfencedWrite
        jobs.store(job, other.id());
    }

    void oneAfterAnother(Job job, Job next) {
        jobs.store(job, job.id());
        if (next != null) {
            oneAfterAnother(next, jobs.claim(1));
        }
    }

    void retry(Job job, List<Job> all, int attempts) {
        jobs.store(job, job.id());
        if (attempts > 0) {
            retry(job, all, attempts - 1);
        }
    }

    void mixesInALaterRound(Job job, Job other) {
        // expect: UnfencedWrite
        rotate(job, job.id(), job.id(), job.id(), other.id());
    }

    void rotate(Job job, long first, long second, long third, long fourth) {
        jobs.store(job, first);
        rotate(job, second, third, fourth, first);
    }

    void ping(Job job, Job other, int rounds) {
        // expect: UnfencedWrite
        jobs.store(job, other.id());

        if (rounds > 0) {
            // expect: UnfencedWrite
            pong(job, other, rounds - 1);
        }
    }

    void pong(Job job, Job other, int rounds) {
        // expect: UnfencedWrite
        ping(job, other, rounds);
    }
}
