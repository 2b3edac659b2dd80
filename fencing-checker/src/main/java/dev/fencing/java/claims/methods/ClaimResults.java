package dev.fencing.java.claims.methods;

import dev.fencing.java.claims.methods.ClaimPath.Outcome;
import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.methods.ValueOnPath.Range;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.NoRow;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.proof.claim.RowKeys;
import java.util.Optional;

/** Gives a claim statement its result on each path; see {@link NoRow}. */
record ClaimResults(MethodState body, ClaimSteps.Claim claim) {

    /** Returns nothing if the call throws. */
    Optional<ValueOnPath> of(Outcome outcome) {
        boolean isLost = outcome == Outcome.NONE;
        if (claim.output() == ClaimOutput.ANY_ROWS) {
            return Optional.of(new ValueOnPath.OtherRows(claim.call().span()));
        }
        return Optional.ofNullable(
                switch (withoutRow()) {
                    case ZERO, WRAPPED_ZERO -> isLost || !claim.output().hasRows() ? count(outcome) : Plain.WON;
                    case FALSE -> ValueOnPath.of(!isLost);
                    case NULL -> isLost ? Plain.NULL : Plain.WON;
                    case EMPTY, EMPTY_CURSOR -> isLost ? Plain.EMPTY : Plain.WON;
                    case CONVERTED -> isLost ? Plain.UNKNOWN : Plain.WON;
                    case EXCEPTION -> isLost ? null : Plain.WON;
                    // MySQL counts 2 for an upsert that has changed its row, and at most 1 for one that has not.
                    case ANYTHING ->
                        isLost
                                        && claim.output() == ClaimOutput.ANY_COUNT
                                        && claim.keys().selectsOneRow()
                                ? new Range(0, 1, false)
                                : Plain.UNKNOWN;
                });
    }

    private NoRow withoutRow() {
        return body.executedBy(claim.call()).stream()
                .map(each -> NoRow.ofLibrary(body.types(), claim.call(), each.outcome(), claim.output()))
                .reduce((one, other) -> one == other ? one : NoRow.ANYTHING)
                .or(() -> ClaimSteps.callee(body, claim.call())
                        .map(callee -> NoRow.ofDeclared(body.module(), callee, claim.output())))
                .orElse(NoRow.ANYTHING);
    }

    private ValueOnPath count(Outcome outcome) {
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
