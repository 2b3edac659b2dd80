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
            return answered(repeat(statement, token, work, e), ClaimState.Step.ENDED);
        }
    }

    /** The first answer was lost, so a refusal may be the effect of the first attempt. */
    private Acknowledgement repeat(
            String statement, FencingToken token, Jdbc.Work<Acknowledgement> work, SQLException lost)
            throws SQLException {
        try {
            Acknowledgement answer = Jdbc.inOwnStatement(dataSource, work);
            if (answer instanceof Acknowledgement.NotHeld notHeld
                    && statements.setsStatus(statement, notHeld.status())) {
                return new Acknowledgement.Accepted(token);
            }
            boolean hidesEffect = answer instanceof Acknowledgement.MissingJob
                    || !isFinal(statement)
                    || token.state().isNamedLease();
            if (answer.isAccepted() || !hidesEffect) {
                return answer;
            }
        } catch (SQLException e) {
            lost.addSuppressed(e);
        }
        throw new OutcomeUnknownException(token, lost);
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
            // Above READ COMMITTED, the statement can collide with the claim's own renewal.
            answer = Jdbc.inOwnStatement(dataSource, work);
        }
        return answered(answer, ClaimState.Step.ENDED);
    }

    /** Joins the caller's transaction. */
    Acknowledgement send(Connection connection, String statement, FencingToken token, Object... values)
            throws SQLException {
        ClaimState.Phase next = connection.getAutoCommit()
                ? ClaimState.Step.ENDED
                : new ClaimState.Uncommitted(connection, isFinal(statement));
        token.state().sending(connection);
        try {
            return answered(statements.acknowledge(connection, statement, token, values), next);
        } catch (SQLException e) {
            if (next instanceof ClaimState.Uncommitted) {
                token.state().notEnded();
            }
            throw RetryableFailure.of(e);
        }
    }

    List<Acknowledgement> completeAll(List<FencingToken> tokens) throws SQLException {
        // All are checked first, so that a refused batch leaves no claim marked as ending.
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
                .map(answer -> answered(answer, ClaimState.Step.ENDED))
                .toList();
    }

    Acknowledgement report(Acknowledgement answer) {
        if (!answer.isAccepted()) {
            listener.refused(answer);
        }
        return answer;
    }

    private Acknowledgement answered(Acknowledgement answer, ClaimState.Phase ifAccepted) {
        answer.token().state().answered(answer, ifAccepted);
        return report(answer);
    }
}
