package dev.fencing.code.summary;

import dev.fencing.code.library.Operation;
import dev.fencing.code.library.QueryResults;
import dev.fencing.code.results.Fact;
import dev.fencing.code.results.RejectionSummary;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.types.Exceptions;
import dev.fencing.code.value.SqlUse;
import dev.fencing.proof.claim.ClaimOutput;
import dev.fencing.rule.parse.StatementKinds;
import dev.fencing.text.Expansion;
import java.util.Set;

/**
 * Determines what the caller of a write such as {@code UPDATE … RETURNING} receives if the write is rejected: no rows,
 * {@code null} or an exception, depending on the library method.
 */
final class ReturnedRows {

    private ReturnedRows() {}

    static RejectionSummary of(MethodState body, Expression call, SqlUse use) {

        if (use.library().filter(QueryResults::isReactive).isPresent()
                || !Expansion.of(use.text()).stream()
                        .map(each -> body.module().sql().parse(each.atUse()))
                        .allMatch(StatementKinds::returnsOnlyWrittenRows)) {
            return RejectionSummary.returning(Fact.OPAQUE);
        }
        NoRow result = NoRow.ofLibrary(
                body.types(), body.types().syntax().asCall(call), Operation.Outcome.ROWS, ClaimOutput.CHANGED_ROWS);
        if (result == NoRow.EXCEPTION) {
            return body.code().stream().anyMatch(code -> Exceptions.isGuarded(code, call))
                    ? RejectionSummary.returning(Fact.OPAQUE)
                    : RejectionSummary.throwing(Set.of(Exceptions.UNNAMED));
        }
        return RejectionSummary.returning(result.asFact());
    }
}
