package dev.fencing.java.jobs.summaries;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.results.DeletedRows;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.sqlrules.check.RowOfStatement;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets a job go on after a write has changed nothing, if a query shows that the row is deleted and not newer.
 *
 * <pre>{@code
 * if (sellers.rate(id, epoch) == 0 && sellers.existsById(id)) throw …
 * }</pre>
 *
 * <p>A row that has refused a write exists. A later query finds it if it requires nothing but some of the write's own
 * equalities, on columns that no job changes. So the other branch is that of a deleted row.
 *
 * <p>{@link RowOfStatement} reads the equalities from the SQL, and {@link RowOfCall} puts the Java values into them.
 */
record DeletedRowLookup(CallGraph graph, MethodSummaries summaries, RowOfCall rows, MethodState body)
        implements DeletedRows {

    /** What an expression is if the row exists. */
    private enum Value {
        TRUE,
        FALSE,
        POSITIVE,
        NOT_EMPTY,
        CURSOR,
        NOT_NULL,
        UNKNOWN;

        static Value of(boolean truth) {
            return truth ? TRUE : FALSE;
        }

        boolean isTruth() {
            return this == TRUE || this == FALSE;
        }
    }

    private record Found(RowOfCall.Row row, Expression.Call query, Value value) {
        Found giving(Value other) {
            return new Found(row, query, other);
        }
    }

    @Override
    public Optional<Boolean> afterRefusal(Span origin, Expression condition) {
        Expression.Call write = body.syntax().calls().stream()
                .filter(call -> call.span().equals(origin))
                .findFirst()
                .orElse(null);
        Found found = write == null ? null : evaluate(condition, Set.of()).orElse(null);
        if (write == null || found == null || !found.value().isTruth() || !follows(write, found)) {
            return Optional.empty();
        }
        // A query for another row, or with a further condition, may miss the row that has refused the write.
        if (rows.written(body, write, new HashSet<>())
                .filter(found.row()::includes)
                .isEmpty()) {
            return Optional.empty();
        }
        // With state = 'open', it would miss exactly the rows that the successor has closed.
        Optional<Set<String>> assigned = summaries.assignedByJobs(found.row().table());
        if (assigned.isEmpty()
                || !Collections.disjoint(assigned.get(), found.row().key().keySet())) {
            return Optional.empty();
        }
        return Optional.of(found.value() == Value.TRUE);
    }

    /** Whether the query runs after the write, in the same iteration, and with unchanged values. */
    private boolean follows(Expression write, Found found) {
        Span query = found.query().span();
        TypedBody typed = body.typed();
        Stream<Span> loops = typed.syntax().nodes(Statement.Loop.class).map(Statement.Loop::span);
        if (query.start() < write.span().end()
                || loops.anyMatch(loop -> loop.contains(query) != loop.contains(write.span()))) {
            return false;
        }
        Span between = new Span(write.span().start(), query.end());
        return found.row().key().values().stream()
                .flatMap(Optional::stream)
                .allMatch(value -> value.isKeptIn(typed, between, List.of(write, found.query())));
    }

    private Optional<Found> evaluate(Expression code, Set<Member> callers) {
        Budget.spend(10);
        BodySyntax syntax = body.syntax();
        if (code instanceof Expression.Cast cast) {
            return evaluate(cast.value(), callers);
        } else if (code instanceof Expression.Operation operation) {
            return operation(operation, callers);
        } else if (code instanceof Expression.Call call) {
            return call(call, callers);
        }
        // An earlier use may have emptied a list, or moved a cursor.
        boolean isFirstUse = syntax.usesOf(code)
                .allMatch(use -> use.span().start() >= code.span().start());
        return syntax.initialValue(code)
                .filter(value -> !syntax.isReassigned(code)
                        && value.span().end() <= code.span().start())
                .flatMap(value -> evaluate(value, callers))
                .filter(found -> isFirstUse || (found.value() != Value.NOT_EMPTY && found.value() != Value.CURSOR));
    }

    private Optional<Found> operation(Expression.Operation operation, Set<Member> callers) {
        String operator = operation.operator();
        List<Expression> operands = operation.operands();
        Found first = operands.isEmpty() || operands.size() > 2
                ? null
                : evaluate(operands.get(0), callers).orElse(null);
        if (first == null) {
            return Optional.empty();
        }
        Value left = first.value();
        Expression right = operands.get(operands.size() - 1);
        if (left.isTruth() && operator.startsWith("!") && operands.size() == 1) {
            return Optional.of(first.giving(Value.of(left == Value.FALSE)));
        } else if (left.isTruth() && (operator.equals("&&") || operator.equals("||"))) {
            return left == Value.of(operator.equals("||"))
                    ? Optional.of(first)
                    : evaluate(right, callers).filter(second -> second.query().equals(first.query()));
        }
        String test = operator
                + (right instanceof Expression.Value literal
                        ? literal.asWritten().replace("L", "")
                        : "");
        return Optional.of(first.giving(
                switch (test) {
                    case "==null", "!=null" -> left == Value.UNKNOWN ? left : Value.of(operator.equals("!="));
                    case "!=0", ">0", ">=1" -> left == Value.POSITIVE ? Value.TRUE : Value.UNKNOWN;
                    case "==0", "<=0", "<1" -> left == Value.POSITIVE ? Value.FALSE : Value.UNKNOWN;
                    default -> Value.UNKNOWN;
                }));
    }

    private Optional<Found> call(Expression.Call call, Set<Member> callers) {
        TypedBody caller = body.typed();
        if (!caller.targetsWithBody(call).isEmpty()) {
            return rows.target(caller, call)
                    .filter(helper -> !callers.contains(helper))
                    .flatMap(helper -> result(helper, callers)
                            .map(found ->
                                    new Found(found.row().at(caller, call, graph.body(helper)), call, found.value())));
        } else if (call.name().equals("equals")
                && call.arguments().size() == 1
                && SourceText.compact(body.file(), caller.receiver(call).span()).equals("Boolean.TRUE")) {
            return evaluate(call.arguments().get(0), callers)
                    .filter(found -> found.value().isTruth());
        }
        return rows.lookedUp(body, call)
                .map(lookup -> new Found(lookup.row(), call, withRow(lookup.otherwise())))
                .filter(found -> found.value() != Value.UNKNOWN)
                .or(() -> call.receiver()
                        .flatMap(result -> evaluate(result, callers))
                        .map(found -> found.giving(
                                call.arguments().isEmpty() ? answer(found.value(), call.name()) : Value.UNKNOWN)));
    }

    private Optional<Found> result(Member helper, Set<Member> callers) {
        Set<Member> active = new HashSet<>(callers);
        active.add(helper);
        return RowOfCall.only(graph.body(helper).syntax().results(helper.method()))
                .flatMap(result -> summaries
                        .body(graph.module().methods().callee(helper))
                        .flatMap(callee ->
                                new DeletedRowLookup(graph, summaries, rows, callee).evaluate(result, active)));
    }

    private static Value withRow(NoRow without) {
        return switch (without) {
            case ZERO -> Value.POSITIVE;
            case FALSE -> Value.TRUE;
            case NULL -> Value.NOT_NULL;
            case EMPTY -> Value.NOT_EMPTY;
            case EMPTY_CURSOR -> Value.CURSOR;
            case WRAPPED_ZERO, CONVERTED, EXCEPTION, ANYTHING -> Value.UNKNOWN;
        };
    }

    private static Value answer(Value receiver, String method) {
        if (receiver == Value.CURSOR) {
            return method.equals("next") ? Value.TRUE : Value.UNKNOWN;
        } else if (receiver != Value.NOT_EMPTY) {
            return receiver != Value.NOT_NULL && EmptyRows.requiresRow(method) ? receiver : Value.UNKNOWN;
        }
        return switch (EmptyRows.answer(method)) {
            case EMPTY -> Value.NOT_EMPTY;
            case TRUE -> Value.FALSE;
            case FALSE -> Value.TRUE;
            case ZERO -> Value.POSITIVE;
            case ITS_ARGUMENT, UNKNOWN -> Value.UNKNOWN;
        };
    }
}
