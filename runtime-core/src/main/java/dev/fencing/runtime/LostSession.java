package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Finds out, on another connection, the outcome of a fenced transaction whose session is lost. */
record LostSession(Arbiter arbiter, FencingToken token, Sessions.Marked marked, Throwable failure) {

    /** For the server to finish the transaction, and for a successor that has ended it to claim the job. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    /** A pool may hold further connections that broke at the same time. */
    private static final int ATTEMPTS = 3;

    /** @param refusal why the claim is lost, if it is */
    record Outcome(boolean isCommitted, Optional<Acknowledgement> refusal) {

        static Outcome of(boolean isCommitted, Acknowledgement state) {
            return new Outcome(isCommitted, state.isAccepted() ? Optional.empty() : Optional.of(state));
        }
    }

    /** @param isFinished whether the transaction has let go of the job's row, so that it can no longer commit */
    private record Row(Acknowledgement state, boolean isFinished) {}

    /** No commit was sent, so the only question is whether the claim is lost. */
    Outcome beforeCommit() {
        return ask(connection ->
                        Optional.of(Outcome.of(false, settled(connection).state())))
                .orElse(new Outcome(false, Optional.empty()));
    }

    /** @param ending how the transaction ends the job, if it does */
    Outcome duringCommit(Optional<ClaimState.Uncommitted> ending) throws OutcomeUnknownException {
        return ask(connection -> {
                    Row row = settled(connection);
                    Optional<Boolean> isCommitted = marked.hasCommitted(connection);
                    if (isCommitted.isEmpty() && ending.isPresent() && row.isFinished()) {
                        isCommitted = hasEndedJob(connection, row.state(), ending.get());
                    }
                    return isCommitted.map(committed -> Outcome.of(committed, row.state()));
                })
                .orElseThrow(() -> new OutcomeUnknownException(token, failure));
    }

    void reportLockTimeout() {
        ask(connection -> {
            arbiter.takeover().sessions().reportLockTimeout(connection, claim());
            return Optional.empty();
        });
    }

    private Optional<Boolean> hasEndedJob(Connection connection, Acknowledgement state, ClaimState.Uncommitted ending)
            throws SQLException {
        if (state.isAccepted()) {
            return Optional.of(false);
        }
        // Only a rescue, which needs an expired lease, also leaves the epoch as it is.
        if (state instanceof Acknowledgement.NotHeld notHeld
                && (arbiter.jobs().isEnded(notHeld.status()) || !token.state().mayHaveExpired())) {
            return Optional.of(true);
        }
        boolean isRolledBack = token.state().isNamedLease()
                ? arbiter.takeover().expired().isTakeoverRecorded(connection, claim())
                : ending.isFinal() && !(state instanceof Acknowledgement.MissingJob);
        return isRolledBack ? Optional.of(false) : Optional.empty();
    }

    private Row settled(Connection connection) throws SQLException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            boolean isUnlocked = arbiter.statements().isHeldAndUnlocked(connection, token);
            boolean isExpired = arbiter.takeover()
                    .expired()
                    .claimable(connection, token.jobId())
                    .isPresent();
            Acknowledgement state = arbiter.statements().read(connection, token);
            if (!state.isAccepted() || (isUnlocked && !isExpired) || deadline.hasPassed()) {
                return new Row(state, isUnlocked || !state.isAccepted());
            }
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
    }

    private Optional<Outcome> ask(Jdbc.Work<Optional<Outcome>> question) {
        int seconds = NetworkTimeout.seconds(token.state().lease());
        Deadline deadline = Deadline.after(PATIENCE);
        // A cancellation interrupts the handler at about this time, and pools refuse an interrupted thread.
        boolean wasInterrupted = false;
        try {
            for (int attempt = 0; attempt < ATTEMPTS && (attempt == 0 || !deadline.hasPassed()); attempt++) {
                wasInterrupted |= Thread.interrupted();
                try {
                    return Jdbc.inOwnStatement(
                            arbiter.dataSource(), connection -> NetworkTimeout.within(connection, seconds, question));
                } catch (SQLException | RuntimeException e) {
                    failure.addSuppressed(e);
                }
            }
            return Optional.empty();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private ClaimMark claim() {
        return ClaimMark.of(arbiter.jobs(), token);
    }
}
