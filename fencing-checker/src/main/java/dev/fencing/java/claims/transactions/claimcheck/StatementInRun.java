package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.List;

/** A statement as a run sends it, with each text that it may have. */
public record StatementInRun(
        CallStack stack, CheckedClaims checks, Invocation call, ConnectionId connection, List<ExecutedSql.Sql> texts) {

    /** Returns the values of some bind parameters of one text. */
    public List<TrackedValue> values(ExecutedSql.Sql text, List<StatementRole.Bind> parameters, State state) {
        return parameters.stream()
                .map(each -> checks.valueOf(text, each, call, state))
                .toList();
    }

    /** Numbers the lock that the statement takes. */
    ClaimId lock() {
        return new ClaimId(stack.place(call.frame(), call.span(), StatementInRun.class), false);
    }

    /** Whether a claim method sends it. */
    public boolean belongsToClaim() {
        return stack.belongsToClaim(call);
    }
}
