package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/** Sends acknowledgements, records them in the {@link ClaimState} and reports refusals to the listener. */
record Acknowledger(DataSource dataSource, Dialect dialect, JobStatements statements, FencingListener listener) {

    private static final String SERIALIZATION_FAILURE = "40001";

    Acknowledgement send(String statement, FencingToken token, Object... values) throws SQLException {
        AtomicBoolean isSent = new AtomicBoolean();
        Jdbc.Work<Acknowledgement> work = connection -> {
            isSent.set(true);
            return statements.acknowledge(connection, statement, token, values);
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
            Acknowledgement answer = Jdbc.inOwnStatement(dataSource, work);
            if (answer instanceof Acknowledgement.NotHeld notHeld
                    && statements.setsStatus(statement, notHeld.status())) {
                return new Acknowledgement.Accepted(token);
            }
            boolean isAmbiguous = answer instanceof Acknowledgement.MissingJob
                    || !isFinal(statement)
                    || token.state().isNamedLease();
            if (answer.isAccepted() || !isAmbiguous) {
                return answer;
            }
        } catch (SQLException e) {
            firstFailure.addSuppressed(e);
        }
        throw new OutcomeUnknownException(token, firstFailure);
    }

    private static boolean isFinal(String statement) {
        return statement.equals(JobStatements.COMPLETE) || statement.equals(JobStatements.FAIL);
    }

    Acknowledgement send(FencingToken token, Jdbc.Work<Acknowledgement> work) throws SQLException {
        token.state().sending();
        Acknowledgement answer;
        try {
            answer = Jdbc.inOwnStatement(dataSource, work);
        } catch (SQLException e) {
            if (!SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                throw e;
            }
            // Above READ COMMITTED, a concurrent renewal of this claim causes a serialization failure. Retry once.
            answer = Jdbc.inOwnStatement(dataSource, work);
        }
        return recordAnswer(answer, ClaimState.Step.ENDED);
    }

    /** Sends an acknowledgement on the caller's connection, as part of its transaction if it has one. */
    Acknowledgement send(Connection connection, String statement, FencingToken token, Object... values)
            throws SQLException {
        ClaimState.Phase next = connection.getAutoCommit()
                ? ClaimState.Step.ENDED
                : new ClaimState.Uncommitted(connection, isFinal(statement));
        token.state().sending(connection);
        try {
            return recordAnswer(statements.acknowledge(connection, statement, token, values), next);
        } catch (SQLException e) {
            if (next instanceof ClaimState.Uncommitted) {
                token.state().notEnded();
            }
            throw RetryableFailure.of(e);
        }
    }

    List<Acknowledgement> completeAll(List<FencingToken> tokens) throws SQLException {
        // Check every token before marking any, so that an exception leaves no claim in the state ENDING.
        for (FencingToken token : tokens) {
            token.state().requireNoOtherTransaction(Optional.empty());
        }
        for (FencingToken token : tokens) {
            token.state().sending();
        }
        List<Acknowledgement> answers = Jdbc.inShortTransaction(
                dataSource,
                dialect,
                tokens.get(0).state().lease(),
                connection -> statements.acknowledgeAll(connection, JobStatements.COMPLETE, tokens));
        return answers.stream()
                .map(answer -> recordAnswer(answer, ClaimState.Step.ENDED))
                .toList();
    }

    Acknowledgement report(Acknowledgement answer) {
        if (!answer.isAccepted()) {
            listener.refused(answer);
        }
        return answer;
    }

    private Acknowledgement recordAnswer(Acknowledgement answer, ClaimState.Phase ifAccepted) {
        answer.token().state().recordAnswer(answer, ifAccepted);
        return report(answer);
    }
}
