package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.jobs.summaries.NoRow;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.List;

/**
 * Gives the value that a claim check returns when it has, or has not, found its row. An unknown value is always sound,
 * because the path without the row then passes every test.
 *
 * <pre>{@code
 * if (jobs.complete(job) == 0) return;   // the count is 0 on the path without the row, so that path leaves
 * }</pre>
 *
 * <p>A known value is given only where {@link NoRow} describes the library's result.
 */
public record ClaimCheckValues(TransactionModel model) {

    /** What MyBatis returns for an update that it has only added to a batch. */
    private static final TrackedConstant BATCHED = TrackedConstant.of(Integer.MIN_VALUE + 1002);

    /** Returns the result of a library's method that is given the SQL. There is none if the method throws. */
    public static List<State.Result> ofLibrary(Invocation call, ExecutedSql.Sql sql, boolean found, State state) {
        ClaimOutput output = sql.role().output();
        NoRow result = NoRow.ofLibrary(call.body().types(), call.call(), sql.outcome(), output);
        if (result == NoRow.EXCEPTION && !found) {
            call.frame().exits().raise(state, ThrownType.OF_LIBRARY);
            return List.of();
        }
        return List.of(state.giving(TrackedValue.UNKNOWN.is(constant(result, output, found))));
    }

    /** Returns the result of a mapper's or repository's method. */
    public List<State.Result> ofDeclared(Member method, StatementRole role, boolean found, State state) {
        Callee callee = model.callee(method);
        NoRow withoutRow = NoRow.ofDeclared(model.module(), callee, role.output());
        boolean isObject = found && withoutRow == NoRow.NULL && !Containers.isValue(callee.result());
        State.Result result = state.giving(TrackedValue.UNKNOWN.is(
                isObject ? TrackedConstant.NOT_NULL : constant(withoutRow, role.output(), found)));
        boolean mayBeBatched = !found
                && withoutRow == NoRow.ZERO
                && !role.output().hasRows()
                && model.spring().wiring().mayBatch(method);
        return mayBeBatched
                ? List.of(result, state.marked(new PathMark.Batched()).giving(TrackedValue.UNKNOWN.is(BATCHED)))
                : List.of(result);
    }

    private static TrackedConstant constant(NoRow withoutRow, ClaimOutput output, boolean found) {
        // The column of a row that was found may have any value, also NULL.
        boolean isColumn = found && output != ClaimOutput.COUNT && output != ClaimOutput.ROW_WITH_COUNT;
        return switch (withoutRow) {
            case ZERO -> isColumn ? TrackedConstant.UNKNOWN : TrackedConstant.count(found);
            case FALSE -> isColumn ? TrackedConstant.UNKNOWN : TrackedConstant.of(found);
            case NULL -> found ? TrackedConstant.UNKNOWN : TrackedConstant.NULL;
            case EMPTY -> TrackedConstant.rows(found);
            case EMPTY_CURSOR -> found ? TrackedConstant.NOT_NULL : TrackedConstant.EMPTY_CURSOR;
            case WRAPPED_ZERO, CONVERTED, EXCEPTION, ANYTHING -> TrackedConstant.UNKNOWN;
        };
    }
}
