package dev.fencing.code.commit.claimcheck;

import dev.fencing.code.commit.program.TransactionModel;
import dev.fencing.code.commit.state.Constant;
import dev.fencing.code.commit.state.Invocation;
import dev.fencing.code.commit.state.Mark;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Thrown;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.commit.statements.ExecutedSql;
import dev.fencing.code.library.Containers;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.summary.NoRow;
import dev.fencing.code.value.Callee;
import dev.fencing.proof.claim.ClaimOutput;
import dev.fencing.rule.check.StatementRole;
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
public record CheckResults(TransactionModel model) {

    /** What MyBatis returns for an update that it has only added to a batch. */
    private static final Constant BATCHED = Constant.of(Integer.MIN_VALUE + 1002);

    /** Returns the result of a library's method that is given the SQL. There is none if the method throws. */
    public static List<State.Result> ofLibrary(Invocation call, ExecutedSql.Sql sql, boolean found, State state) {
        ClaimOutput output = sql.role().output();
        NoRow result = NoRow.ofLibrary(call.body().types(), call.call(), sql.outcome(), output);
        if (result == NoRow.EXCEPTION && !found) {
            call.frame().exits().raise(state, Thrown.OF_LIBRARY);
            return List.of();
        }
        return List.of(state.giving(Tracked.UNKNOWN.is(constant(result, output, found))));
    }

    /** Returns the result of a mapper's or repository's method. */
    public List<State.Result> ofDeclared(Member method, StatementRole role, boolean found, State state) {
        Callee callee = model.callee(method);
        NoRow withoutRow = NoRow.ofDeclared(model.module(), callee, role.output());
        boolean isObject = found && withoutRow == NoRow.NULL && !Containers.isValue(callee.result());
        State.Result result = state.giving(
                Tracked.UNKNOWN.is(isObject ? Constant.NOT_NULL : constant(withoutRow, role.output(), found)));
        boolean mayBeBatched = !found
                && withoutRow == NoRow.ZERO
                && !role.output().hasRows()
                && model.spring().wiring().mayBatch(method);
        return mayBeBatched
                ? List.of(result, state.marked(new Mark.Batched()).giving(Tracked.UNKNOWN.is(BATCHED)))
                : List.of(result);
    }

    private static Constant constant(NoRow withoutRow, ClaimOutput output, boolean found) {
        // The column of a row that was found may have any value, also NULL.
        boolean isColumn = found && output != ClaimOutput.COUNT && output != ClaimOutput.ROW_WITH_COUNT;
        return switch (withoutRow) {
            case ZERO -> isColumn ? Constant.UNKNOWN : Constant.count(found);
            case FALSE -> isColumn ? Constant.UNKNOWN : Constant.of(found);
            case NULL -> found ? Constant.UNKNOWN : Constant.NULL;
            case EMPTY -> Constant.rows(found);
            case EMPTY_CURSOR -> found ? Constant.NOT_NULL : Constant.EMPTY_CURSOR;
            case WRAPPED_ZERO, CONVERTED, EXCEPTION, ANYTHING -> Constant.UNKNOWN;
        };
    }
}
