package dev.fencing.java.flow.locks;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.sql.BoundValue;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Traces a value back to a result column of a query: through variables, rows, lists and records. */
final class ResultColumns {

    /**
     * The value of a result column.
     *
     * @param label the label, or the position counted from 1
     * @param increment the constant that is added to it
     * @param elsewhere the column, if {@code query} calls a method of the application that runs the query, or is a
     *     parameter for which every caller passes that column
     */
    record Column(Expression query, String label, long increment, Optional<BoundValue.Selected> elsewhere) {

        Column(Expression.Call query, String label, long increment) {
            this(query, label, increment, Optional.empty());
        }
    }

    /** The part of a row that is wanted. The whole row is also its first column. */
    private sealed interface Part {}

    private record Whole() implements Part {}

    private record Label(String text) implements Part {}

    private record Component(String name) implements Part {}

    /** A jOOQ field, as written. */
    private record SelectedField(String written) implements Part {}

    private final MethodVariables variables;
    private final SourceFile file;
    private final Predicate<Expression> executes;
    private final BiFunction<Expression.Call, Optional<String>, Optional<BoundValue.Selected>> returned;
    private final BiFunction<LocalVariable, Optional<String>, Optional<BoundValue.Selected>> passed;
    private final Function<String, Optional<TypeDeclaration>> types;

    /** The expressions that are being traced. A list may be filled from its own elements. */
    private final Set<Span> active = new HashSet<>();

    /** @param types resolves a type name as written in the method */
    ResultColumns(
            MethodVariables variables,
            SourceFile file,
            Predicate<Expression> executes,
            BiFunction<Expression.Call, Optional<String>, Optional<BoundValue.Selected>> returned,
            BiFunction<LocalVariable, Optional<String>, Optional<BoundValue.Selected>> passed,
            Function<String, Optional<TypeDeclaration>> types) {
        this.variables = variables;
        this.file = file;
        this.executes = executes;
        this.returned = returned;
        this.passed = passed;
        this.types = types;
    }

    Optional<Column> of(Expression value) {
        return trace(value, new Whole());
    }

    /** Traces a value, or one of its components. */
    Optional<Column> of(Expression value, Optional<String> component) {
        return trace(value, component.<Part>map(Component::new).orElseGet(Whole::new));
    }

    /** Traces what a method reference receives from a call such as {@code rows.forEach(this::free)}. */
    Optional<Column> ofInput(Span reference, Optional<String> component) {
        return variables
                .calls()
                .filter(call -> QueryResults.visitsRows(call.name())
                        && call.arguments().size() == 1
                        && call.arguments().get(0).span().equals(reference))
                .findFirst()
                .flatMap(call -> rows(call, component.<Part>map(Component::new).orElseGet(Whole::new)));
    }

    /** Returns the positive constant of {@code x + 1}, or 0. */
    static long increment(Expression value) {
        return value instanceof Expression.Concatenation sum
                        && sum.parts().size() == 2
                        && sum.parts().get(1) instanceof Expression.Value number
                        && number.asWritten().matches("[1-9]\\d{0,8}L?")
                ? Long.parseLong(number.asWritten().replace("L", ""))
                : 0;
    }

    private Optional<Column> trace(Expression value, Part part) {
        Budget.spend(20);
        Expression source = variables.source(value);
        if (!active.add(source.span())) {
            return Optional.empty();
        }
        Optional<Column> column = follow(source, part);
        active.remove(source.span());
        return column;
    }

    private Optional<Column> follow(Expression value, Part part) {
        boolean whole = part instanceof Whole;
        if (value instanceof Expression.Concatenation sum && whole && increment(sum) > 0) {
            return trace(sum.parts().get(0), part)
                    .map(column -> new Column(
                            column.query(), column.label(), column.increment() + increment(sum), column.elsewhere()));
        }
        if (value instanceof Expression.Element element
                && whole
                && element.index() instanceof Expression.Value index
                && index.asWritten().matches("\\d{1,3}")) {
            return trace(element.array(), new Label(String.valueOf(Integer.parseInt(index.asWritten()) + 1)));
        }
        if (value instanceof Expression.Select field && whole && !Trees.isThis(field.target())) {
            return trace(field.target(), new Component(field.name()))
                    .filter(column -> !variables.isNamedByStore(field.name()));
        }
        if (value instanceof Expression.New created && part instanceof Component component) {
            int index = plainRecord(created.type())
                    .map(type -> MethodLookup.components(
                                    type, created.arguments().size())
                            .indexOf(component.name()))
                    .orElse(-1);
            return index < 0 ? Optional.empty() : of(created.arguments().get(index));
        }
        Optional<String> name = part instanceof Component component ? Optional.of(component.name()) : Optional.empty();
        if (value instanceof Expression.Call call) {
            if ((!whole && name.isEmpty()) || executes.test(call)) {
                return call(call, part);
            }
            return returned.apply(call, name)
                    .map(column -> new Column(call, column.column(), 0, Optional.of(column)))
                    .or(() -> call(call, part));
        }
        if (variables.syntax().inputOf(value).orElse(null) instanceof Expression.Lambda lambda) {
            return input(
                    lambda,
                    lambda.parameters().stream().map(Parameter::name).toList().indexOf(Trees.nameOf(value)),
                    part);
        }
        return variables
                .variable(value)
                .flatMap(list -> variables
                        .onlyElement(list)
                        .flatMap(element -> trace(element, part))
                        .filter(column -> !variables.outlives(list, column.query()))
                        .or(() -> Optional.of(list)
                                .filter(any -> (whole || name.isPresent()) && variables.isUnchanged(list))
                                .flatMap(parameter -> passed.apply(parameter, name))
                                .map(column -> new Column(value, column.column(), 0, Optional.of(column)))));
    }

    /** Traces the parameter of a row mapper, or of a callback that receives each row. */
    private Optional<Column> input(Expression.Lambda lambda, int index, Part part) {
        return variables
                .calls()
                .filter(call -> callback(call).map(Expression::span).equals(Optional.of(lambda.span())))
                .collect(Collectors.collectingAndThen(
                        Collectors.toList(),
                        calls -> calls.size() == 1 ? Optional.of(calls.get(0)) : Optional.<Expression.Call>empty()))
                .flatMap(call -> {
                    if (QueryResults.bindsEach(call.name())) {
                        return index == 1 && call.arguments().size() == 4
                                ? trace(call.arguments().get(1), part)
                                : Optional.empty();
                    }
                    boolean takesRows = QueryResults.maps(call.name())
                            || QueryResults.visitsRows(call.name())
                            || executes.test(call);
                    return index == 0 && takesRows ? rows(call, part) : Optional.empty();
                });
    }

    private Optional<Column> call(Expression.Call call, Part part) {
        boolean whole = part instanceof Whole;
        if (QueryResults.keepsRows(
                call.name(), call.arguments().stream().map(Trees::methodOf).toList())) {
            return rows(call, part);
        }
        Optional<String> accessor = variables.accessorOf(call);
        if (accessor.isPresent()) {
            return whole ? rows(call, new Component(accessor.get())) : Optional.empty();
        }
        Optional<Expression.Lambda> mapper = callback(call);
        if (mapper.isPresent()) {
            List<Expression> results = variables.syntax().results(mapper.get());
            return (QueryResults.maps(call.name()) || executes.test(call)) && results.size() == 1
                    ? trace(results.get(0), part)
                    : Optional.empty();
        }
        Optional<Part> picked = picked(call);
        if (picked.isPresent()) {
            return whole ? rows(call, picked.get()) : Optional.empty();
        }
        if (QueryResults.maps(call.name())) {
            return mappedByClass(call, part).flatMap(column -> rows(call, column));
        }
        boolean passesRows = QueryResults.unwraps(call.name())
                || LockedValues.binds(call)
                || call.name().equals("params")
                || (executes.test(call) && call.name().equals("sql"));
        if (passesRows) {
            return rows(call, part);
        }
        if (!whole || !call.arguments().isEmpty()) {
            return Optional.empty();
        }
        return call.receiver()
                .flatMap(row -> trace(
                        row,
                        call.name().matches("value\\d{1,2}")
                                ? new Label(call.name().substring(5))
                                : new Component(call.name())));
    }

    /** Returns the column of the rows that a call executes or receives. */
    private Optional<Column> rows(Expression.Call call, Part part) {
        if (!executes.test(call)) {
            return call.receiver().flatMap(receiver -> trace(receiver, part));
        }
        if (part instanceof SelectedField field) {
            int index = Trees.chain(call).stream()
                    .filter(step -> step.name().equals("select"))
                    .flatMap(step -> step.arguments().stream())
                    .map(each -> SourceText.compact(file, each.span()))
                    .toList()
                    .indexOf(field.written());
            return index < 0 ? Optional.empty() : Optional.of(new Column(call, String.valueOf(index + 1), 0));
        }
        return part instanceof Component
                ? Optional.empty()
                : Optional.of(new Column(call, part instanceof Label label ? label.text() : "1", 0));
    }

    /** Returns the column that a call such as {@code getLong("id")} or {@code get(JOBS.ID)} selects. */
    private Optional<Part> picked(Expression.Call call) {
        boolean getter = QueryResults.readsColumn(call.name());
        if (call.arguments().isEmpty()
                || !(getter || (QueryResults.picksColumn(call.name()) && !QueryResults.maps(call.name())))) {
            return Optional.empty();
        }
        Expression first = call.arguments().get(0);
        if (first instanceof Expression.Text text) {
            return Optional.of(new Label(text.text().text().toLowerCase(Locale.ROOT)));
        }
        if (first instanceof Expression.Value number) {
            return getter ? Optional.of(new Label(number.asWritten())) : Optional.empty();
        }
        boolean index = variables
                .variable(first)
                .filter(variable -> variable.type().name().equals("int"))
                .isPresent();
        return index && !getter
                ? Optional.empty()
                : Optional.of(new SelectedField(SourceText.compact(file, first.span())));
    }

    /** A library maps a row to a scalar class by its first column, and to a record by the names of its components. */
    private Optional<Part> mappedByClass(Expression.Call call, Part part) {
        Optional<String> type = call.arguments().stream()
                .flatMap(each -> Trees.find(each, Expression.ClassLiteral.class))
                .map(Expression.ClassLiteral::type)
                .findFirst();
        if (part instanceof Component component) {
            return type.flatMap(this::plainRecord).map(any -> new Label(Names.snakeCase(component.name())));
        }
        // Without a class, queryForList(sql, …) keeps the rows as they are, and query() leaves them to the next call.
        boolean fits = (type.isPresent() || call.arguments().isEmpty())
                ? part instanceof Whole
                : part instanceof Label && call.name().equals("queryForList");
        return fits ? Optional.of(part) : Optional.empty();
    }

    /** Returns a record whose accessors return the arguments of its constructor. */
    private Optional<TypeDeclaration> plainRecord(String written) {
        return types.apply(written)
                .filter(type -> type.kind() == TypeDeclaration.Kind.RECORD)
                .filter(type -> type.methods().stream()
                        .noneMatch(method -> method.name().equals("<init>")
                                ? Trees.find(method, Expression.Assignment.class)
                                                .findAny()
                                                .isPresent()
                                        || Trees.find(method, Expression.Call.class)
                                                .anyMatch(call -> call.name().equals("this"))
                                : method.body().isPresent()
                                        && method.parameters().isEmpty()
                                        && type.fields().stream()
                                                .anyMatch(field -> field.name().equals(method.name()))));
    }

    /** Returns the lambda among the arguments, which may be the value of a constant. */
    private Optional<Expression.Lambda> callback(Expression.Call call) {
        return call.arguments().stream()
                .map(argument -> variables
                        .variable(argument)
                        .filter(variable -> variable.declaration() instanceof Field field && field.isFinal())
                        .flatMap(LocalVariable::initialValue)
                        .orElseGet(() -> variables.source(argument)))
                .filter(Expression.Lambda.class::isInstance)
                .map(Expression.Lambda.class::cast)
                .reduce((setter, mapper) -> mapper);
    }
}
