package dev.fencing.code.commit.claimcheck;

import dev.fencing.code.commit.state.ClaimId;
import dev.fencing.code.commit.state.ConnectionId;
import dev.fencing.code.commit.state.Invocation;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.commit.statements.ExecutedSql;
import dev.fencing.rule.check.StatementRole;
import java.util.List;

/** A statement as a run sends it, with each text that it may have. */
public record Sent(
        CallStack stack, CheckedClaims checks, Invocation call, ConnectionId connection, List<ExecutedSql.Sql> texts) {

    /** Returns the values of some bind parameters of one text. */
    public List<Tracked> values(ExecutedSql.Sql text, List<StatementRole.Bind> parameters, State state) {
        return parameters.stream()
                .map(each -> checks.valueOf(text, each, call, state))
                .toList();
    }

    /** Numbers the lock that the statement takes. */
    ClaimId lock() {
        return new ClaimId(stack.place(call.frame(), call.span(), Sent.class), false);
    }

    /** Whether a claim method sends it. */
    public boolean belongsToClaim() {
        return stack.belongsToClaim(call);
    }
}
