package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sqlrules.check.ClaimNames;
import dev.fencing.sqlrules.check.RowRead;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the columns in the result of a query that is no entity: a single value, a cursor, or an object that a library
 * or a row mapper fills.
 *
 * <pre>{@code
 * jdbc.queryForObject(LOCK, (rows, i) -> new Held(rows.getLong("epoch")), id)
 * }</pre>
 *
 * <p>An attribute counts only if it is filled straight from a column. Any other is no part of the row, so a test of it
 * shows nothing.
 */
public final class ReadColumns {
    /** The attribute of a result that is the value of one column. */
    public static final String ONLY_VALUE = "";

    private ReadColumns() {}

    static RowMapping of(TransactionModel model, Invocation call, RowRead read) {
        Map<String, String> labels = new HashMap<>(read.columns());
        if (read.returnsWholeRow()) {
            ClaimNames.columnsOf(read.table()).forEach(each -> labels.put(each, each));
        }
        Map<String, String> columns = new HashMap<>();
        attributes(model, call, read, labels.keySet())
                .forEach((attribute, label) ->
                        Optional.ofNullable(labels.get(label)).ifPresent(column -> columns.put(attribute, column)));
        return new RowMapping(
                model.module(),
                read.table(),
                !model.sql().declarationOf(read.table()).equals(read.table()),
                columns,
                Optional.empty());
    }

    /** Returns the label from which each attribute is read. */
    private static Map<String, String> attributes(
            TransactionModel model, Invocation call, RowRead read, Set<String> labels) {
        Optional<TrackedClosure> mapper = call.closures().findFirst();
        if (mapper.isPresent()) {
            return ofMapper(model, mapper.get());
        } else if (EmptyRows.rowsOf(call.name(), true) == EmptyRows.Rows.CURSOR) {
            return labels.stream().collect(Collectors.toMap(each -> each, each -> each));
        }
        Optional<String> type = call.targets().isEmpty()
                ? call.call().arguments().stream()
                        .flatMap(each -> each instanceof Expression.ClassLiteral literal
                                ? Stream.of(model.module()
                                        .qualified(
                                                literal.type(),
                                                call.frame().member().in()))
                                : Stream.empty())
                        .findFirst()
                : Optional.of(call.type().content().name());
        if (type.filter(Containers::isValue).isPresent()) {
            return read.width() == 1 ? Map.of(ONLY_VALUE, "1") : Map.of();
        }
        Map<String, String> found = new HashMap<>();
        type.stream()
                .flatMap(each -> model.module().instanceFields(each).stream())
                .map(each -> each.field().name())
                .forEach(name -> labels.stream()
                        .filter(label -> label.replace("_", "").equalsIgnoreCase(name.replace("_", "")))
                        .forEach(label -> found.put(name, label)));
        return found;
    }

    private static Map<String, String> ofMapper(TransactionModel model, TrackedClosure mapper) {
        TypedBody body = mapper.definedIn().body();
        Map<String, String> found = new HashMap<>();
        if (mapper.code() instanceof Expression.Lambda lambda
                && body.syntax().results(lambda).size() == 1) {
            Expression result = body.syntax().results(lambda).get(0);
            label(body, lambda, result).ifPresent(label -> found.put(ONLY_VALUE, label));
            if (result instanceof Expression.New made) {
                model.keyFields()
                        .filledBy(
                                body,
                                body.syntax().asCall(made),
                                body.type(made).name())
                        .forEach((position, field) -> label(
                                        body, lambda, made.arguments().get(position))
                                .ifPresent(label -> found.put(field.field().name(), label)));
            }
        }
        return found;
    }

    private static Optional<String> label(TypedBody body, Expression.Lambda mapper, Expression value) {
        if (!(value instanceof Expression.Call call)
                || call.arguments().isEmpty()
                || !body.targetsWithBody(call).isEmpty()) {
            return Optional.empty();
        } else if (call.name().equals("valueOf")) {
            return label(body, mapper, call.arguments().get(0));
        }
        return call.receiver()
                .flatMap(body.syntax()::inputOf)
                .filter(each -> each.span().equals(mapper.span()))
                .flatMap(any -> label(call));
    }

    /** Returns the label or position in a call such as {@code getLong("epoch")}. */
    public static Optional<String> label(Expression.Call call) {
        if (!QueryResults.readsColumn(call.name())) {
            return Optional.empty();
        }
        return call.arguments().stream()
                .findFirst()
                .map(each -> each instanceof Expression.Text text
                        ? text.text().text().toLowerCase(Locale.ROOT)
                        : each instanceof Expression.Value number ? number.asWritten() : null);
    }
}
