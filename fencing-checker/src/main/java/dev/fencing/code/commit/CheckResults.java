package dev.fencing.code.commit;

import dev.fencing.code.library.Containers;
import dev.fencing.code.library.EmptyRows;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.StatementApis;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.check.StatementRole;
import java.util.List;

/**
 * Gives the value that a claim check returns when it has, or has not, found its row. An unknown value is always sound,
 * because the path without the row then passes every test.
 */
record CheckResults(TransactionModel model) {

    /** What MyBatis returns for an update that it has only added to a batch. */
    private static final Constant BATCHED = Constant.of(Integer.MIN_VALUE + 1002);

    /** Returns the result of a library's method that is given the SQL. There is none if the method throws. */
    static List<State.Result> ofLibrary(SourceCalls.Invocation call, ExecutedSql.Sql sql, boolean found, State state) {
        StatementRole role = sql.role();
        if (sql.outcome() == Operation.Outcome.COUNT
                && StatementApis.returnsOneCount(call.name())
                && !role.returnsRows()) {
            return giving(state, Constant.count(found));
        } else if (sql.outcome() != Operation.Outcome.ROWS || !role.returnsRows()) {
            return giving(state, Constant.UNKNOWN);
        } else if (role.check().filter(StatementRole.Check::counts).isPresent()) {
            boolean isNumber = call.name().equals("queryForObject")
                    && call.call().arguments().stream().anyMatch(Expression.ClassLiteral.class::isInstance);
            return giving(state, isNumber ? Constant.count(found) : Constant.UNKNOWN);
        }
        EmptyRows.Rows rows = EmptyRows.rowsOf(call.name(), mapsEachRow(call));
        if (rows == EmptyRows.Rows.ONE && !found) {
            call.frame().exits().raise(state, Thrown.OF_LIBRARY);
            return List.of();
        }
        return giving(
                state,
                switch (rows) {
                    case ALL -> Constant.rows(found);
                    case CURSOR -> found ? Constant.NOT_NULL : Constant.EMPTY_CURSOR;
                    case ONE_OR_NULL -> found ? Constant.UNKNOWN : Constant.NULL;
                    case ONE, UNKNOWN -> Constant.UNKNOWN;
                });
    }

    /** Returns the result of a mapper's or repository's method. */
    List<State.Result> ofDeclared(Member method, StatementRole role, boolean found, State state) {
        String type = model.callee(method).result();
        State.Result result = state.giving(Tracked.UNKNOWN.is(declared(method, role, found)));
        boolean mayBeBatched = !found
                && isCount(type)
                && !isFlag(type)
                && !role.returnsRows()
                && model.wiring().mayBatch(method);
        return mayBeBatched
                ? List.of(result, state.marked(new Mark.Batched()).giving(Tracked.UNKNOWN.is(BATCHED)))
                : List.of(result);
    }

    private Constant declared(Member method, StatementRole role, boolean found) {
        String type = model.callee(method).result();
        Constant count = isFlag(type) ? Constant.of(found) : Constant.count(found);
        if (!role.returnsRows()
                || role.check().filter(StatementRole.Check::counts).isPresent()) {
            return isCount(type) ? count : Constant.UNKNOWN;
        } else if (EmptyRows.holdsRows(type)) {
            return Constant.rows(found);
        } else if (!role.isQuery() && isCount(type) && !model.sql.isDeclaredAsQuery(method)) {
            // The number may be the update count or the returned column.
            return Constant.UNKNOWN;
        } else if (isCount(type) && !type.contains(".") && Character.isLowerCase(type.charAt(0))) {
            // Without a row, a library throws, or gives a primitive its default value.
            return found ? Constant.UNKNOWN : count;
        } else if (Containers.isValue(type)) {
            // The column of a row that was found may be NULL too.
            return found ? Constant.UNKNOWN : Constant.NULL;
        } else if (model.graph.isApplication(type)) {
            return found ? Constant.NOT_NULL : Constant.NULL;
        }
        return Constant.UNKNOWN;
    }

    /** Any other callback is given the whole result, and can return something for no row. */
    private static boolean mapsEachRow(SourceCalls.Invocation call) {
        return call.arguments().isEmpty()
                || call.call().arguments().stream()
                        .anyMatch(each ->
                                StatementApis.isRowMapper(call.body().type(each).name())
                                        || each instanceof Expression.ClassLiteral)
                || call.closures()
                        .reduce((setter, last) -> last)
                        .filter(each -> each.parameters() == 2)
                        .isPresent();
    }

    private static boolean isFlag(String type) {
        return Names.unboxed(type).equals("boolean") || type.endsWith("Boolean");
    }

    private static boolean isCount(String type) {
        return Callee.COUNTS.contains(type) && !type.endsWith("[]");
    }

    private static List<State.Result> giving(State state, Constant constant) {
        return List.of(state.giving(Tracked.UNKNOWN.is(constant)));
    }
}
