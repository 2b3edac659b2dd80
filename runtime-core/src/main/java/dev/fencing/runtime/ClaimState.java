package dev.fencing.runtime;

import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;

/**
 * What this process has done to end a claim. It travels with the token, so an execution also learns of an
 * acknowledgement that its handler made through an {@link Arbiter}. The fence never depends on it.
 */
final class ClaimState {

    /** How far the acknowledgement (complete, fail, retry or release) has got. */
    sealed interface Phase {}

    enum Step implements Phase {
        RUNNING,
        /** Sent, with no answer so far. A refused renewal may be its effect. */
        ENDING,
        ENDED
    }

    /**
     * Accepted in a transaction of the caller's, which may still roll back.
     *
     * @param isFinal whether the job cannot be claimed again once that commits
     */
    record Uncommitted(Connection connection, boolean isFinal) implements Phase {}

    private volatile Phase phase = Step.RUNNING;
    private volatile Optional<Duration> blockedRenewal = Optional.empty();

    Phase phase() {
        return phase;
    }

    void set(Phase next) {
        phase = next;
    }

    boolean isAcknowledged() {
        Phase current = phase;
        return current != Step.RUNNING && current != Step.ENDING;
    }

    /** Call before an acknowledgement is sent. */
    synchronized void sending() {
        if (phase == Step.RUNNING) {
            phase = Step.ENDING;
        }
    }

    synchronized void answered(Acknowledgement answer, Phase ifAccepted) {
        if (answer.isAccepted()) {
            phase = ifAccepted;
        } else if (phase == Step.ENDING) {
            phase = Step.RUNNING;
        }
    }

    /** The length of the lease, if its last renewal found the job's row locked. */
    Optional<Duration> blockedRenewal() {
        return blockedRenewal;
    }

    void blockedRenewal(Optional<Duration> lease) {
        blockedRenewal = lease;
    }
}
