package dev.fencing.java.flow.locks;

import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlText;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the values that a method binds, and traces them back to a query of the same method and transaction. */
public final class LockedValues {

    /** What the evaluation of the method has recorded. */
    public interface Evaluated {

        /** Returns the statements that a call executes. */
        List<SqlUse> executedBy(Expression call);

        /** Returns a result column of a query, with the constants that its uses bind. */
        BoundValue.Selected resultColumn(List<SqlUse> uses, SqlText text, String label);

        /** Returns the value of an expression that names a constant. */
        Optional<BoundValue.Constant> constant(Expression value);

        /** Resolves a type name as written in the method. */
        Optional<TypeDeclaration> type(String written);
    }

    /** A result column, by its label or its position counted from 1, and the call that executes its query. */
    public record QueryColumn(Expression.Call query, String label) {}

    private final SourceFile file;
    private final Evaluated evaluated;
    private final MethodVariables variables;
    private final Member member;
    private final Locks locks;
    private final ResultColumns columns;

    /** A variable may be used many times in one value, as in {@code b = a + a}. */
    private final IdentityHashMap<Expression, BoundValue.Kind> kinds = new IdentityHashMap<>();

    public LockedValues(CallGraph graph, Member member, Locks locks, Evaluated evaluated) {
        this.file = member.in().file();
        this.evaluated = evaluated;
        this.variables = new MethodVariables(graph, member);
        this.member = member;
        this.locks = locks;
        this.columns = new ResultColumns(
                variables,
                file,
                call -> !evaluated.executedBy(call).isEmpty(),
                (call, component) -> locks.returnedBy(member, call, component),
                (variable, component) -> Optional.of(member.positionOf(variable))
                        .filter(position -> position >= 0)
                        .flatMap(position -> locks.readByCallers(member, position, component))
                        .filter(column -> !variables.mayAssign(column.column())),
                evaluated::type);
    }

    /** Whether the locks of the first call are still held when the second is executed. */
    public boolean holdsLocks(Expression.Call first, Expression.Call second) {
        return locks.areHeld(member, first.span(), second.span(), false);
    }

    /** Whether the second call is executed in the session of the first. */
    public boolean sharesSession(Expression.Call first, Expression.Call second) {
        return locks.areHeld(member, first.span(), second.span(), true);
    }

    /** Returns the argument at a position, or the value of the call there that binds it. */
    public Optional<Expression> argumentAt(Span binding) {
        return variables.syntax().expressions().stream()
                .filter(each -> binding.contains(each.span()) && each.span().end() == binding.end())
                .min(Comparator.comparingInt(each -> each.span().start()))
                .or(() -> variables
                        .calls()
                        .filter(call -> call.span().end() == binding.end() && binds(call))
                        .map(call -> call.arguments().get(1))
                        .findFirst());
    }

    /** Describes a value as it is seen by the calls that execute {@code write}. */
    public BoundValue of(Expression value, SqlUse write) {
        return of(
                value,
                variables
                        .calls()
                        .filter(call -> evaluated.executedBy(call).contains(write))
                        .toList());
    }

    /** Describes a value as it is seen by the given calls. */
    public BoundValue of(Expression value, List<Expression.Call> writes) {
        Expression source = variables.source(value);
        long increment = ResultColumns.increment(source);
        Expression base =
                increment > 0 ? ((Expression.Concatenation) source).parts().get(0) : value;
        Optional<ResultColumns.Column> column = columns.of(value);
        // An increment that was added elsewhere, as in a row mapper, is part of the value that the identity names.
        Optional<BoundValue> passed = passed(base);
        long total = column.map(ResultColumns.Column::increment)
                .orElse(increment + passed.map(BoundValue::increment).orElse(0L));
        return new BoundValue(
                variables.identity(base, file) + (total == increment ? "" : "-" + (total - increment)),
                total,
                column.flatMap(each -> selected(each, writes)).or(() -> passed.flatMap(BoundValue::selected)),
                evaluated.constant(source),
                column.filter(each -> !isOwn(each)).isPresent() ? BoundValue.Kind.PASSED : kind(source),
                column.flatMap(this::selected),
                choices(source));
    }

    /** Returns the constants that a value may be, or none if it may be anything else. */
    private List<BoundValue.Constant> choices(Expression value) {
        Optional<Expression> named = value instanceof Expression.Call call
                        && call.name().equals("name")
                        && call.arguments().isEmpty()
                ? call.receiver()
                : Optional.empty();
        List<Optional<BoundValue.Constant>> all = variables.syntax().sources().ends(named.orElse(value)).stream()
                .map(end -> end instanceof Expression.Text text
                        ? Optional.of(BoundValue.Constant.string(text.text().text()))
                        : evaluated.constant(end))
                .toList();
        return all.size() > 1 && all.stream().allMatch(Optional::isPresent)
                ? all.stream().flatMap(Optional::stream).toList()
                : List.of();
    }

    /** Describes a locked column as the callee sees it to which it is passed. */
    public static BoundValue asParameter(String name, BoundValue passed) {
        return BoundValue.named(passed.incremented() ? name + "-" + passed.increment() : name)
                .plus(passed.increment())
                .with(passed.selected().orElseThrow());
    }

    /** Returns the column that a value was read from, whether or not its row is locked. */
    public Optional<QueryColumn> column(Expression value) {
        return columns.of(value)
                .filter(LockedValues::isOwn)
                .map(column -> new QueryColumn((Expression.Call) column.query(), column.label()));
    }

    /**
     * Returns the column that a call passes in an argument, or in a component of it, whether or not its row is locked.
     */
    public Optional<BoundValue.Selected> passedIn(Expression.Call call, int position, Optional<String> component) {
        Span argument = call.arguments().get(position).span();
        return (argument.equals(call.span())
                        ? columns.ofInput(argument, component)
                        : argumentAt(argument).flatMap(value -> columns.of(value, component)))
                .filter(column -> column.increment() == 0 && !variables.mayAssign(column.label()))
                .flatMap(this::selected);
    }

    /** Whether the method runs the query, itself or in a callee. */
    private static boolean isOwn(ResultColumns.Column column) {
        return column.query() instanceof Expression.Call;
    }

    /**
     * Returns the column that the method returns, or that a component of its result holds, unless it returns nothing.
     */
    public Optional<BoundValue.Selected> result(Optional<String> component) {
        List<Expression> results = variables.syntax().results(member.method()).stream()
                .flatMap(this::contents)
                .toList();
        return results.size() != 1
                ? Optional.empty()
                : columns.of(results.get(0), component)
                        .filter(column -> column.increment() == 0 && isOwn(column))
                        .flatMap(this::selected);
    }

    private Stream<Expression> contents(Expression result) {
        List<Expression> choices = variables.syntax().sources().operands(result);
        if (result instanceof Expression.Call call
                && Trees.nameOf(Trees.root(call)).equals("Optional")
                && Trees.chain(call).size() == 1) {
            return call.arguments().stream().flatMap(this::contents);
        }
        return choices.isEmpty()
                ? Stream.of(result).filter(each -> !Trees.isLiteral(each, "null"))
                : choices.stream().flatMap(this::contents);
    }

    private Optional<BoundValue> passed(Expression value) {
        Expression source = variables.source(value);
        return variables
                .variable(source)
                .filter(any -> variables.isStable(source))
                .map(member::positionOf)
                .filter(position -> position >= 0)
                .flatMap(position -> locks.passedTo(member, position));
    }

    static boolean binds(Expression.Call call) {
        return call.arguments().size() >= 2 && QueryResults.binds(call.name());
    }

    private BoundValue.Kind kind(Expression value) {
        Expression source = variables.source(value);
        BoundValue.Kind known = kinds.get(source);
        if (known == null) {
            known = kindOfSource(source);
            kinds.put(source, known);
        }
        return known;
    }

    private BoundValue.Kind kindOfSource(Expression source) {
        if (source instanceof Expression.Concatenation text) {
            return text.parts().stream().map(this::kind).anyMatch(BoundValue.Kind.UNIQUE::equals)
                    ? BoundValue.Kind.UNIQUE
                    : BoundValue.Kind.OTHER;
        }
        if (source instanceof Expression.New created && JavaTime.isTimeType(created.type())) {
            return created.arguments().isEmpty()
                    ? BoundValue.Kind.PRESENT_TIME
                    : kind(created.arguments().get(0));
        }
        if (!(source instanceof Expression.Call call)) {
            return Trees.nameOf(source).equals("now") ? BoundValue.Kind.PRESENT_TIME : BoundValue.Kind.OTHER;
        }
        if (JavaTime.readsClock(call.name())) {
            return BoundValue.Kind.PRESENT_TIME;
        }
        if (JavaTime.convertsArgument(call.name()) && !call.arguments().isEmpty()) {
            return kind(call.arguments().get(0));
        }
        if (JavaTime.convertsReceiver(call.name()) || call.name().equals("toString")) {
            return call.receiver().map(this::kind).orElse(BoundValue.Kind.OTHER);
        }
        return call.name().equals("randomUUID") ? BoundValue.Kind.UNIQUE : BoundValue.Kind.OTHER;
    }

    private Optional<BoundValue.Selected> selected(ResultColumns.Column column, List<Expression.Call> writes) {
        return selected(column)
                .filter(any -> column.query() instanceof Expression.Call query
                        && !writes.isEmpty()
                        && writes.stream().allMatch(write -> holdsLocks(query, write)));
    }

    private Optional<BoundValue.Selected> selected(ResultColumns.Column column) {
        List<SqlUse> uses = evaluated.executedBy(column.query());
        List<SqlText> texts = uses.stream()
                .flatMap(use -> Expansion.of(use.text()).stream())
                .map(each -> each.atUse())
                .toList();
        return texts.stream().map(SqlText::text).distinct().count() == 1
                ? Optional.of(evaluated.resultColumn(uses, texts.get(0), column.label()))
                : column.elsewhere();
    }
}
