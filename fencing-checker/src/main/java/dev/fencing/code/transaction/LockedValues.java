package dev.fencing.code.transaction;

import dev.fencing.code.library.QueryResults;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import dev.fencing.text.Expansion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Traces the values that a method binds to a statement back to a query of the same method and transaction. */
public final class LockedValues {

    /** @param column the label or position; empty for a whole row, which is also its first column */
    private record Result(Expression.Call query, Optional<String> column) {}

    private final SourceFile file;
    private final TypeDeclaration type;
    private final Method method;
    private final SqlParser parser;
    private final Function<Expression, List<SqlUse>> executed;
    private final MethodVariables variables;

    /** Analyses a method. {@code executed} returns the statements that a call executes. */
    public LockedValues(
            SourceFile file,
            TypeDeclaration type,
            Method method,
            SqlParser parser,
            Function<Expression, List<SqlUse>> executed) {
        this.parser = parser;
        this.file = file;
        this.type = type;
        this.method = method;
        this.executed = executed;
        this.variables = new MethodVariables(type, method);
    }

    /** Returns the value that the argument or call at {@code binding} binds to {@code write}. */
    public Optional<BoundValue> at(Span binding, SqlUse write) {
        return variables.expressions().stream()
                .filter(each -> binding.contains(each.span()) && each.span().end() == binding.end())
                .min(Comparator.comparingInt(each -> each.span().start()))
                .or(() -> variables
                        .calls()
                        .filter(call -> call.span().end() == binding.end())
                        .findFirst())
                .flatMap(this::argument)
                .map(variables::definition)
                .map(value -> {
                    Optional<Expression> base = incremented(value);
                    Expression origin = variables.definition(base.orElse(value));
                    return new BoundValue(
                            variables.isStable(origin) ? file.written(origin.span()) : binding + "@" + origin.span(),
                            base.isPresent() ? 1 : 0,
                            result(origin).flatMap(result -> selected(result, write)),
                            Optional.empty(),
                            false);
                });
    }

    /** A parameter that is bound in several places has no single value. */
    private Optional<Expression> argument(Expression binding) {
        if (!(binding instanceof Expression.Call call) || !binds(call)) {
            return Optional.of(binding);
        }
        long bindings = variables
                .calls()
                .filter(other -> binds(other) && parameter(other).equals(parameter(call)))
                .count();
        return bindings == 1 ? Optional.of(call.arguments().get(1)) : Optional.empty();
    }

    private List<Object> parameter(Expression.Call call) {
        return List.of(
                call.receiver()
                        .map(variables::definition)
                        .map(each -> each instanceof Expression.Name name
                                ? name.name()
                                : each.span().toString()),
                file.written(call.arguments().get(0).span()));
    }

    private static boolean binds(Expression.Call call) {
        return call.arguments().size() >= 2 && QueryResults.binds(call.name());
    }

    private static Optional<Expression> incremented(Expression value) {
        List<Expression> parts = value instanceof Expression.Concatenation sum ? sum.parts() : List.of();
        return parts.size() == 2
                        && parts.get(1) instanceof Expression.Value number
                        && number.asWritten().matches("[1-9]\\d*L?")
                ? Optional.of(parts.get(0))
                : Optional.empty();
    }

    private Optional<Result> result(Expression value) {
        Optional<String> column = Optional.empty();
        Expression next = value;
        while (variables.source(next) instanceof Expression.Call call) {
            boolean executes = !executed.apply(call).isEmpty();
            if (QueryResults.readsColumn(call.name()) && column.isEmpty()) {
                column = Optional.of(label(call));
            } else if (QueryResults.maps(call.name())) {
                if (call.arguments().stream().noneMatch(Expression.ClassLiteral.class::isInstance)) {
                    column = Optional.of(column.isEmpty() ? mapped(call) : "");
                }
            } else if (!QueryResults.unwraps(call.name())
                    && !binds(call)
                    && !(executes && call.name().equals("sql"))) {
                break;
            }
            if (executes) {
                return Optional.of(new Result(call, column));
            }
            if (call.receiver().isEmpty()) {
                break;
            }
            next = call.receiver().get();
        }
        return Optional.empty();
    }

    /** Returns the column that a row mapper such as {@code (row, n) -> row.getLong("id")} reads, or no valid label. */
    private static String mapped(Expression.Call call) {
        for (Expression argument : call.arguments()) {
            if (argument instanceof Expression.Lambda lambda && lambda.expression()) {
                List<Expression> parts = new ArrayList<>();
                Trees.forEachExpression(lambda.body(), parts::add);
                for (Expression part : parts) {
                    if (parts.size() == 3
                            && part instanceof Expression.Call read
                            && QueryResults.readsColumn(read.name())) {
                        return label(read);
                    }
                }
            }
        }
        return "";
    }

    private static String label(Expression.Call read) {
        Expression first = read.arguments().isEmpty() ? read : read.arguments().get(0);
        if (first instanceof Expression.Text text) {
            return text.text().text().toLowerCase(Locale.ROOT);
        }
        return first instanceof Expression.Value number ? number.asWritten() : "";
    }

    private Optional<BoundValue.Selected> selected(Result result, SqlUse write) {
        List<SqlText> texts = executed.apply(result.query()).stream()
                .flatMap(use -> Expansion.of(use.text()).stream())
                .map(each -> each.atUse())
                .toList();
        List<Expression.Call> writes = variables
                .calls()
                .filter(call -> executed.apply(call).contains(write))
                .toList();
        boolean held = texts.size() == 1
                && !writes.isEmpty()
                && writes.stream()
                        .allMatch(call ->
                                new HeldLocks(variables, result.query(), call).holds(method, isTransactional()));
        return held
                ? Optional.of(
                        parser.parse(texts.get(0)).resultColumn(result.column().orElse("1")))
                : Optional.empty();
    }

    /** A proxy starts the transaction, so a private method, or a call from the same class, gets none of its own. */
    private boolean isTransactional() {
        List<Method> callers = new ArrayList<>(List.of(method));
        for (Method other : type.methods()) {
            Trees.forEachExpression(other, each -> {
                if (each instanceof Expression.Call call
                        && call.name().equals(method.name())
                        && call.receiver()
                                .map(target -> file.written(target.span()))
                                .orElse("this")
                                .equals("this")) {
                    callers.add(other);
                }
            });
        }
        return callers.stream()
                .allMatch(each -> !each.isPrivate()
                        && Stream.concat(each.annotations().stream(), type.annotations().stream())
                                .filter(annotation -> annotation.is(Transactions.ANNOTATION))
                                .findFirst()
                                .filter(annotation -> Transactions.isRequiredBy(file.written(annotation.span())))
                                .isPresent());
    }
}
