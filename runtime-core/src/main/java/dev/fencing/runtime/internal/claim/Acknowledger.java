package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.Acknowledgement;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.InternalAccess;
import dev.fencing.runtime.OutcomeUnknownException;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.RetryableFailure;
import dev.fencing.runtime.internal.store.ClaimRequest;
import dev.fencing.runtime.internal.store.JobStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/** Sends acknowledgements, records them in the {@link ClaimState} and reports refusals to the listener. */
public final class Acknowledger {

    private static final String SERIALIZATION_FAILURE = "40001";

    private static final Map<String, String> RECORDING_END =
            Map.of(JobStatements.FAIL, JobStatements.FAIL_NOW, JobStatements.RELEASE, JobStatements.RELEASE_NOW);

    private final DataSource dataSource;
    private final JobStatements statements;
    private final FencingListener listener;

    public Acknowledger(JobStore store) {
        this.dataSource = store.dataSource();
        this.statements = store.statements();
        this.listener = store.listener();
    }

    public Acknowledgement send(String statement, FencingToken token, Object... values) throws SQLException {
        AtomicBoolean isSent = new AtomicBoolean();
        Jdbc.Work<Acknowledgement> work = connection -> {
            isSent.set(true);
            return acknowledge(connection, statement, token, values);
        };
        try {
            return send(token, work);
        } catch (SQLException e) {
            if (!isSent.get() || !Failures.mayHaveTakenEffect(e)) {
                throw e;
            }
            return recordAnswer(repeat(statement, token, work, e), ClaimState.Step.ENDED);
        }
    }

    /**
     * Sends an acknowledgement again after the connection broke during the first attempt. A refusal may now be the
     * effect of that attempt, so a job that already has the intended status counts as accepted.
     *
     * @throws OutcomeUnknownException if the job's row does not show whether the first attempt took effect
     */
    private Acknowledgement repeat(
            String statement, FencingToken token, Jdbc.Work<Acknowledgement> work, SQLException firstFailure)
            throws SQLException {
        try {
            Acknowledgement answer = OwnWork.inOwnStatement(dataSource, work);
            if (answer instanceof Acknowledgement.NotHeld notHeld
                    && statements.setsStatus(statement, notHeld.status())) {
                return new Acknowledgement.Accepted(token);
            }
            boolean isAmbiguous = answer instanceof Acknowledgement.MissingJob
                    || !isFinal(statement)
                    || ClaimState.of(token).isNamedLease();
            if (answer.isAccepted() || !isAmbiguous) {
                return answer;
            }
        } catch (SQLException e) {
            firstFailure.addSuppressed(e);
        }
        throw InternalAccess.outcomeUnknown(token, firstFailure);
    }

    private static boolean isFinal(String statement) {
        return statement.equals(JobStatements.COMPLETE) || statement.equals(JobStatements.FAIL);
    }

    private Acknowledgement send(FencingToken token, Jdbc.Work<Acknowledgement> work) throws SQLException {
        ClaimState.of(token).sending();
        Acknowledgement answer;
        try {
            answer = OwnWork.inOwnStatement(dataSource, work);
        } catch (SQLException e) {
            if (!SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                throw e;
            }
            // Above READ COMMITTED, a concurrent renewal of this claim causes a serialization failure. Retry once.
            answer = OwnWork.inOwnStatement(dataSource, work);
        }
        return recordAnswer(answer, ClaimState.Step.ENDED);
    }

    /** Sends an acknowledgement on the caller's connection, as part of its transaction if it has one. */
    public Acknowledgement send(Connection connection, String statement, FencingToken token, Object... values)
            throws SQLException {
        ClaimState.Phase next = connection.getAutoCommit()
                ? ClaimState.Step.ENDED
                : new ClaimState.Uncommitted(connection, isFinal(statement));
        ClaimState.of(token).sending(connection);
        try {
            return recordAnswer(acknowledge(connection, statement, token, values), next);
        } catch (SQLException e) {
            if (next instanceof ClaimState.Uncommitted) {
                ClaimState.of(token).notEnded();
            }
            throw RetryableFailure.of(e);
        }
    }

    /** Checks that the claim is current, and locks it until the caller's transaction ends. */
    public Acknowledgement confirm(Connection connection, FencingToken token) throws SQLException {
        Jdbc.requireTransaction(connection);
        try {
            Acknowledgement answer = statements.confirm(connection, token);
            renewIfBlocked(connection, token);
            return report(answer);
        } catch (SQLException e) {
            throw RetryableFailure.of(e);
        }
    }

    /**
     * Renews the lease in the caller's transaction if the last background renewal found the job's row locked, as it is
     * by this transaction. Otherwise the lease could already have expired when the commit frees the row.
     */
    public void renewIfBlocked(Connection connection, FencingToken token) throws SQLException {
        Optional<Duration> lease = ClaimState.of(token).blockedRenewal();
        if (lease.isPresent()) {
            statements.renewUnlessLocked(connection, token, ClaimRequest.micros(lease.get()), 0);
        }
    }

    public Acknowledgement report(Acknowledgement answer) {
        if (!answer.isAccepted()) {
            listener.refused(answer);
        }
        return answer;
    }

    /** A statement of {@link JobStatements}, with the values that precede the job's id and epoch. */
    public record Completion(String statement, List<Object> values) {}

    /** Returns the statement that completes this claim. Completing a named lease also starts its minimum interval. */
    public Completion completion(FencingToken token) {
        ClaimState.of(token).isCompletion(true);
        Duration interval = ClaimState.of(token).minInterval();
        return interval.isZero()
                ? new Completion(JobStatements.COMPLETE, List.of())
                : new Completion(JobStatements.SUCCEED, List.of(TimeUnit.MICROSECONDS.convert(interval)));
    }

    private Acknowledgement acknowledge(Connection connection, String statement, FencingToken token, Object... values)
            throws SQLException {
        if (statement.equals(JobStatements.COMPLETE)) {
            Completion completion = completion(token);
            return statements.acknowledge(
                    connection,
                    completion.statement(),
                    token,
                    completion.values().toArray());
        }
        ClaimState.of(token).isCompletion(false);
        String sql = ClaimState.of(token).recordsEnd() ? RECORDING_END.getOrDefault(statement, statement) : statement;
        return statements.acknowledge(connection, sql, token, values);
    }

    private Acknowledgement recordAnswer(Acknowledgement answer, ClaimState.Phase ifAccepted) {
        ClaimState.of(answer.token()).recordAnswer(answer, ifAccepted);
        return report(answer);
    }
}
