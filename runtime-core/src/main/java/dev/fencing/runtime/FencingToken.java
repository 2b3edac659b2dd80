package dev.fencing.runtime;

import java.util.Objects;

/**
 * Identifies a claim by its job and epoch. A fenced write compares this epoch with the row's.
 *
 * <p>Only a claim creates a token, and renewals do not change it. Tokens order claims: having one does not prove that
 * its claim is still current.
 *
 * <p>Immutable.
 */
public final class FencingToken {

    private final EpochCounter counter;
    private final JobId jobId;
    private final long epoch;

    /** The text by which the row of a name shows this claim. It is empty for a queued job. */
    final String ticket;

    FencingToken(EpochCounter counter, JobId jobId, long epoch, String ticket) {
        if (epoch < 1) {
            throw new IllegalArgumentException("The claim of job " + jobId.printable() + " returned epoch " + epoch
                    + ", but epochs start at 1. Check for manual changes to the epoch column.");
        }
        this.counter = Objects.requireNonNull(counter);
        this.jobId = Objects.requireNonNull(jobId);
        this.epoch = epoch;
        this.ticket = ticket;
    }

    /** Returns the id of the claimed job. */
    public JobId jobId() {
        return jobId;
    }

    /** Returns the epoch, which is at least 1. */
    public long epoch() {
        return epoch;
    }

    /** Returns the counter that issued the epoch. */
    public EpochCounter counter() {
        return counter;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof FencingToken other
                && epoch == other.epoch
                && ticket.equals(other.ticket)
                && jobId.equals(other.jobId)
                && counter.equals(other.counter);
    }

    @Override
    public int hashCode() {
        return Objects.hash(counter, jobId, epoch);
    }

    /** Describes the job, epoch and counter, for logs. */
    @Override
    public String toString() {
        String counterName = counter instanceof EpochCounter.PerJob own ? own.table() : counter.toString();
        return "job " + jobId.printable() + " at epoch " + epoch + " of " + counterName;
    }
}
