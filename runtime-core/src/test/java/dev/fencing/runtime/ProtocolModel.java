package dev.fencing.runtime;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A reference model of the protocol: jobs, their claims, and the fenced rows that they write. Either each job has its
 * own counter and row, or all jobs share one counter and one row.
 */
final class ProtocolModel {

    static final int JOBS = 3;

    /** The expected state of a fenced row. */
    static final class Row {
        boolean exists = true;
        long epoch;
        long seq;
        long value;

        boolean admits(long claimEpoch, WriteForm form, long number) {
            return switch (form) {
                case STRICT, UPSERT -> epoch < claimEpoch;
                case REENTRANT, BATCH, BULK -> epoch <= claimEpoch;
                case NUMBERED -> epoch < claimEpoch || (epoch == claimEpoch && seq < number);
            };
        }

        void write(long claimEpoch, long newValue) {
            exists = true;
            epoch = claimEpoch;
            value = newValue;
        }

        void remove() {
            exists = false;
            epoch = 0;
            seq = 0;
            value = 0;
        }

        @Override
        public String toString() {
            return exists ? "row " + epoch + " " + seq + " " + value : "no row";
        }
    }

    /** The expected state of a job. */
    static final class Job {
        final Row row;
        final Set<String> effects = new HashSet<>();
        String status = "pending";
        long epoch;
        boolean isLapsed;

        Job(Row row) {
            this.row = row;
        }

        boolean isFree() {
            return status.equals("pending") || (status.equals("claimed") && isLapsed);
        }

        boolean isHeldBy(long claimEpoch) {
            return status.equals("claimed") && epoch == claimEpoch;
        }

        void claim(long newEpoch) {
            status = "claimed";
            epoch = newEpoch;
            isLapsed = false;
        }

        void end(String newStatus) {
            status = newStatus;
            isLapsed = false;
        }

        /**
         * Returns the result that the arbiter should give to a claim with this epoch. Like the arbiter, it compares the
         * epoch before the status.
         */
        Class<? extends Acknowledgement> answerTo(long claimEpoch) {
            if (epoch != claimEpoch) {
                return Acknowledgement.Superseded.class;
            }
            return status.equals("claimed") ? Acknowledgement.Accepted.class : Acknowledgement.NotHeld.class;
        }
    }

    final boolean isShared;
    final List<Job> jobs = new ArrayList<>();

    private long counter;

    ProtocolModel(boolean isShared) {
        this.isShared = isShared;
        Row common = new Row();
        for (int i = 0; i < JOBS; i++) {
            jobs.add(new Job(isShared ? common : new Row()));
        }
    }

    /** Claims a job and returns the new epoch. */
    long claim(Job job) {
        counter++;
        job.claim(isShared ? counter : job.epoch + 1);
        return job.epoch;
    }

    /** Resets a job's counter and row, or the shared ones, and returns the new epoch. */
    long reset(Job job) {
        List<Job> moved = isShared
                ? jobs.stream().filter(each -> each.status.equals("claimed")).toList()
                : jobs;
        long newest = Math.max(newestIssued(), job.row.epoch) + 1_000_000_000;
        counter = newest;
        if (isShared && job.row.exists) {
            job.row.epoch = newest;
        }
        for (Job each : moved) {
            each.epoch = newest;
            if (each.status.equals("claimed")) {
                each.end("pending");
            }
        }
        return newest;
    }

    /** An unused sequence has the value 1, which a reset counts as issued. */
    private long newestIssued() {
        return isShared
                ? Math.max(1, counter)
                : jobs.stream().mapToLong(job -> job.epoch).max().orElseThrow();
    }

    Job job(JobId id) {
        return jobs.get((int) ((Long) id.value() - 1));
    }

    long free() {
        return jobs.stream().filter(Job::isFree).count();
    }

    long rescue() {
        long rescued = 0;
        for (Job job : jobs) {
            if (job.status.equals("claimed") && job.isLapsed) {
                job.end("pending");
                rescued++;
            }
        }
        return rescued;
    }
}
