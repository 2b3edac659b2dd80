package dev.fencing.code.checks.claims;

import dev.fencing.code.checks.claims.ClaimPath.Outcome;
import dev.fencing.code.checks.claims.ClaimValue.Plain;
import dev.fencing.code.checks.claims.ClaimValue.Range;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.EmptyRows;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.value.Callee;
import dev.fencing.proof.claim.ClaimOutput;
import dev.fencing.proof.claim.RowKeys;
import java.util.List;
import java.util.Optional;

/** Determines what a library, mapper or repository returns for a claim statement. */
record ClaimResults(MethodState body, ClaimSteps.Claim claim) {

    /** Returns nothing if the call throws. */
    Optional<ClaimValue> of(Outcome outcome) {
        boolean isLost = outcome == Outcome.NONE;
        String method = claim.call().name();
        String type = ClaimSteps.callee(body, claim.call()).map(Callee::result).orElse("int");
        List<Operation.Outcome> kinds = body.executedBy(claim.call()).stream()
                .map(MethodState.Execution::outcome)
                .toList();
        if (claim.output() == ClaimOutput.ANY_ROWS) {
            return Optional.of(new ClaimValue.OtherRows(claim.call().span()));
        } else if (kinds.contains(Operation.Outcome.ROWS)) {
            ClaimValue none = EmptyRows.executesForRowOrNull(method) ? Plain.NULL : Plain.EMPTY;
            return isLost && EmptyRows.executesForOneRow(method)
                    ? Optional.empty()
                    : Optional.of(isLost ? none : Plain.WON);
        } else if (kinds.contains(Operation.Outcome.FLAG) || kinds.contains(Operation.Outcome.NOTHING)) {
            return Optional.of(Plain.UNKNOWN);
        } else if (Names.unboxed(type).equals("boolean")) {
            return Optional.of(ClaimValue.of(!isLost));
        } else if (claim.output() == ClaimOutput.COUNT) {
            return Optional.of(count(outcome));
        }
        return Optional.of(!isLost ? Plain.WON : Containers.isContainer(type) ? Plain.EMPTY : Plain.NULL);
    }

    private ClaimValue count(Outcome outcome) {
        long listed = claim.keys().names().distinct().count();
        return switch (outcome) {
            case NONE -> new Range(0, 0, true);
            case SOME -> new Range(1, listed > 1 ? listed - 1 : Long.MAX_VALUE, true);
            case ALL ->
                claim.keys().selectsOneRow() && !claim.keys().values().containsKey(RowKeys.ANY_COLUMN)
                        ? new Range(1, 1, false)
                        : Range.POSITIVE;
        };
    }
}
