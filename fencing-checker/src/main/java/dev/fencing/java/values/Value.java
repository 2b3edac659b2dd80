package dev.fencing.java.values;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The abstract value of an expression. */
public sealed interface Value {

    /** A partly or fully known string, or the contents of a string builder. */
    record Text(TextExpression text, List<Variable> cells) implements Value {
        public Text(TextExpression text) {
            this(text, List.of());
        }

        @Override
        public Value in(List<Variable> heap) {
            return new Text(text, heap);
        }
    }

    /**
     * A string whose SQL is checked at its declaration rather than at its use.
     *
     * @param ofSubclasses whether it is any of those that the subclasses of a class give
     */
    record DeclaredText(TextExpression text, boolean ofSubclasses) implements Value {

        public DeclaredText(TextExpression text) {
            this(text, false);
        }

        /** Returns a choice of the values, if all are strings. */
        public static Optional<Value> anyOf(List<Value> values) {
            List<TextExpression> texts =
                    values.stream().flatMap(value -> textOf(value).stream()).toList();
            return texts.isEmpty() || texts.size() < values.size()
                    ? Optional.empty()
                    : texts.stream().reduce(TextExpression::either).map(DeclaredText::new);
        }

        public static Optional<TextExpression> textOf(Value value) {
            if (value instanceof DeclaredText kept) {
                return Optional.of(kept.text);
            }
            return value instanceof Text known ? Optional.of(known.text()) : Optional.empty();
        }
    }

    /**
     * Strings to be joined, each followed by a marker; {@code around} holds the arguments of a {@code StringJoiner}.
     */
    record StringList(TextExpression text, List<Variable> cells, List<Expression> around) implements Value {
        @Override
        public Value in(List<Variable> heap) {
            return new StringList(text, heap, around);
        }
    }

    /** One of several prepared statements. */
    record Prepared(List<SqlUse> uses) implements Value {
        public Prepared(SqlUse use) {
            this(List.of(use));
        }
    }

    /** The changes that every path has made to an object; see {@link Mutations}. */
    record Definite(Set<Object> changes) implements Value {}

    /** The rows of a query. */
    record Read(TextExpression query) implements Value {}

    /** A reference to an object with named entries. */
    sealed interface Keyed extends Value {
        default Entries entries() {
            return cells().stream()
                    .map(cell -> Contents.of(cell.value()))
                    .reduce(Entries::join)
                    .orElseThrow();
        }

        default void change(UnaryOperator<Entries> change) {
            update(new Contents(change.apply(entries())));
        }

        @Override
        default Value current() {
            return this;
        }

        @Override
        default Value copy() {
            Variable cell = cells().get(0);
            return in(cell.memory.allocate(entries(), cell.type()));
        }
    }

    /** An object whose properties are tracked. */
    record Bean(List<Variable> cells) implements Keyed {
        @Override
        public Value in(List<Variable> heap) {
            return heap.isEmpty() ? this : new Bean(heap);
        }
    }

    /** A map or parameter source. */
    record Named(List<Variable> cells) implements Keyed {
        @Override
        public Value in(List<Variable> heap) {
            return heap.isEmpty() ? this : new Named(heap);
        }
    }

    /** What the cell of a {@link Keyed} object holds. */
    record Contents(Entries entries) implements Value {
        static Entries of(Value held) {
            return held instanceof Contents contents ? contents.entries : Entries.NONE.unproved();
        }
    }

    /** An array or list of known length, or the distinct rows of a batch. */
    record Row(List<Value> elements, List<Variable> cells) implements Value {
        public Row(List<Value> elements) {
            this(List.copyOf(elements), List.of());
        }

        @Override
        public Value in(List<Variable> heap) {
            return new Row(elements, heap);
        }
    }

    /**
     * A list of unknown length: the origins of its first elements, of its last ones in reverse, and of any element.
     *
     * @param stored the origin of any element but the nulls, and the zeros with which an array begins
     */
    record Sequence(
            List<Provenance> front, List<Provenance> back, Provenance any, Provenance stored, List<Variable> cells)
            implements Value {
        public Sequence(List<Provenance> front, List<Provenance> back, Provenance any, List<Variable> cells) {
            this(front, back, any, any, cells);
        }

        @Override
        public Value in(List<Variable> heap) {
            return new Sequence(front, back, any, stored, heap);
        }

        @Override
        public Provenance origin(String written) {
            return any;
        }
    }

    /** A query builder; after a branch, one of several. */
    record Building(List<BuiltStatement> statements) implements Value {
        public Building {
            statements = List.copyOf(statements);
        }

        public void change(Consumer<StatementParts> change) {
            statements.forEach(each -> each.change(change));
        }
    }

    /** A condition wrapper, with its tables if they are known yet. */
    record Wrapped(Wrapper wrapper, List<String> tables) implements Value {
        public Wrapped {
            tables = List.copyOf(tables);
        }

        /** The statements that are made of them. */
        public List<BuiltStatement> statements(Operation.Verb verb, Span run) {
            return tables.stream()
                    .map(table -> wrapper.of(Fragment.of(table, run), verb, run))
                    .toList();
        }
    }

    /** A builder that takes clauses as strings. */
    record Clauses(dev.fencing.java.values.Clauses clauses, List<Variable> cells) implements Value {
        @Override
        public Value in(List<Variable> heap) {
            return new Clauses(clauses, heap);
        }
    }

    /**
     * A table, column, condition or value of a query builder.
     *
     * @param bound the bindings of its parameters, by name
     * @param qualifier the prefix of a table's columns
     * @param column the unqualified name of a column
     * @param loose whether it has raw SQL that the library does not enclose, and that can switch off other conditions
     */
    record Fragment(
            TextExpression text,
            Map<String, SqlUse.Bound> bound,
            Optional<String> qualifier,
            Optional<TextExpression> column,
            boolean loose)
            implements Value {

        public static final Fragment NONE = of(new TextExpression.Nothing());

        public Fragment {
            bound = Map.copyOf(bound);
        }

        public Fragment(
                TextExpression text,
                Map<String, SqlUse.Bound> bound,
                Optional<String> qualifier,
                Optional<TextExpression> column) {
            this(text, bound, qualifier, column, false);
        }

        public Fragment looseIf(boolean condition) {
            return new Fragment(text, bound, qualifier, column, loose || condition);
        }

        public static Fragment of(TextExpression text) {
            return new Fragment(text, Map.of(), Optional.empty(), Optional.empty());
        }

        public static Fragment of(String text, Span at) {
            return of(TextExpression.literal(text, at.start()));
        }

        /** Something that is only known at run time. */
        public static Fragment unknown(Span at) {
            return of(TextExpression.hole(at.start()));
        }

        /** Parts with commas between them. */
        public static Fragment listed(List<Fragment> parts, Span at) {
            Fragment all = NONE;
            for (Fragment part : parts) {
                all = all.text instanceof TextExpression.Nothing
                        ? part
                        : all.then(", ", at).then(part);
            }
            return all;
        }

        public Fragment then(Fragment next) {
            return combined(text.then(next.text), next);
        }

        public Fragment or(Fragment other) {
            return combined(TextExpression.either(text, other.text), other);
        }

        /** This part, which has the parameters of another in it. */
        public Fragment binding(Fragment other) {
            return combined(text, other);
        }

        private Fragment combined(TextExpression both, Fragment other) {
            Budget.spend(1 + bound.size() + other.bound.size());
            Map<String, SqlUse.Bound> all = new HashMap<>(bound);
            other.bound.forEach((name, value) -> all.merge(name, value, SqlUse.Bound::or));
            return new Fragment(both, all, Optional.empty(), Optional.empty(), loose || other.loose);
        }

        public Fragment then(String next, Span at) {
            return then(of(next, at));
        }

        /** Returns a named parameter with its binding. */
        public static Fragment parameter(String name, SqlUse.Bound value) {
            return new Fragment(
                    of(":" + name, value.at()).text, Map.of(name, value), Optional.empty(), Optional.empty());
        }

        /** Relocates a fragment from another file to its use. */
        Fragment from(String name, Span use) {
            return new Fragment(
                    new TextExpression.Constant(name, use.start(), text, false), bound, qualifier, column, loose);
        }

        public Fragment enclosed(Span at) {
            return of("(", at).then(this).then(")", at);
        }

        /** Returns the origin of its only parameter. A column is never the epoch. */
        @Override
        public Provenance origin(String written) {
            if (bound.isEmpty()) {
                return Expansion.only(text).isPresent() ? new Provenance.Other(written) : new Provenance.Unknown();
            }
            return bound.size() == 1 ? bound.values().iterator().next().source() : new Provenance.Unknown();
        }

        public Fragment unqualified() {
            return column.map(Fragment::of).orElse(this);
        }
    }

    /**
     * Any other value.
     *
     * @param literal its source form, if it is a constant
     * @param parameter its index, if it is a parameter of the method
     * @param passed where it was passed to the inlined callee
     */
    record Plain(Provenance origin, Optional<String> literal, Optional<Integer> parameter, Optional<Argument> passed)
            implements Value {
        public Plain(Provenance origin) {
            this(origin, Optional.empty(), Optional.empty());
        }

        public Plain(Provenance origin, Optional<String> literal, Optional<Integer> parameter) {
            this(origin, literal, parameter, Optional.empty());
        }

        public Plain passedAt(Span at) {
            return passedAs(new Argument(at, Optional.empty(), false));
        }

        public Plain passedAs(Argument argument) {
            return new Plain(origin, literal, parameter, passed.or(() -> Optional.of(argument)));
        }
    }

    /**
     * What a call site knows about a value that it passes.
     *
     * @param type its class if that holds the epoch, which a generic callee cannot tell
     * @param many whether it is a collection of that class
     */
    record Argument(Span at, Optional<String> type, boolean many) {}

    /** A lambda or method reference that a helper receives or returns. It is evaluated in the method that wrote it. */
    record Closure(BiFunction<List<Value>, Boolean, Value> evaluation) implements Value {
        public Value once(List<Value> arguments) {
            return evaluation.apply(arguments, true);
        }

        public Value repeatedly(Optional<Value> first) {
            return evaluation.apply(first.stream().toList(), false);
        }

        @Override
        public Provenance origin(String written) {
            return new Provenance.Unknown();
        }
    }

    static Value unknown() {
        return new Plain(new Provenance.Unknown());
    }

    static Value nothing() {
        return literal("null");
    }

    static Value other(String what) {
        return new Plain(new Provenance.Other(what));
    }

    /** Like {@link #other(String)}, for code whose value may be a known literal. */
    static Value other(String what, Optional<String> literal) {
        return new Plain(new Provenance.Other(what), literal, Optional.empty());
    }

    static Value literal(String written) {
        return other(written, Optional.of(written));
    }

    static Value number(int number) {
        return literal(String.valueOf(number));
    }

    static Value claim() {
        return new Plain(new Provenance.Claim());
    }

    /** Returns its value if it is a small constant, such as an index. */
    default Optional<Integer> number() {
        return this instanceof Plain plain
                ? plain.literal().filter(text -> text.matches("\\d{1,5}")).map(Integer::valueOf)
                : Optional.empty();
    }

    /** Returns the string, if this is a text with exactly one known value. */
    default Optional<String> string() {
        return this instanceof Text text ? Expansion.only(text.text()) : Optional.empty();
    }

    /** Returns its value if it is a boolean constant. */
    default Optional<Boolean> truth() {
        return this instanceof Plain plain
                ? plain.literal()
                        .filter(text -> text.equals("true") || text.equals("false"))
                        .map(Boolean::valueOf)
                : Optional.empty();
    }

    /** Whether it is the epoch of the claim, or the token that holds it. */
    default boolean isClaim() {
        return this instanceof Plain plain && plain.origin() instanceof Provenance.Claim;
    }

    default boolean isBeanWithClaim() {
        return this instanceof Bean bean && bean.entries().hasClaim();
    }

    /** Whether it is an object whose epoch no claim has returned, a container of such objects, or that epoch. */
    default boolean isForeign() {
        return this instanceof Plain plain && plain.origin().isForeign();
    }

    /**
     * Returns the value as the caller of a helper sees it. {@code call} is present if the helper is in another file.
     */
    default Optional<Value> returnedFrom(String helper, Optional<Span> call) {
        if (this instanceof Plain plain) {
            return Optional.of(new Plain(plain.origin(), number().map(String::valueOf), Optional.empty()));
        }
        if (this instanceof Row row) {
            return Optional.of(new Row(
                    row.elements().stream()
                            .map(each -> each instanceof Plain plain ? new Plain(plain.origin()) : each)
                            .toList(),
                    row.cells()));
        }
        if (this instanceof Fragment part) {
            return Optional.of(call.map(at -> part.from(helper, at)).orElse(part));
        }
        boolean kept = this instanceof Keyed
                || this instanceof Closure
                || this instanceof Sequence
                || this instanceof Prepared
                || (call.isEmpty() && this instanceof Wrapped);
        return kept ? Optional.of(this) : Optional.empty();
    }

    /** Returns its origin when it is bound as an epoch. */
    default Provenance origin(String written) {
        if (this instanceof Plain plain) {
            return plain.origin();
        }
        return this instanceof Named || this instanceof Row ? new Provenance.Unknown() : new Provenance.Other(written);
    }

    default boolean isNull() {
        return this instanceof Plain plain && plain.origin().equals(Lattice.NULL);
    }

    /** Returns the heap cells of the mutable objects that this value may refer to. */
    default List<Variable> cells() {
        return List.of();
    }

    /** Returns a reference to these cells with the same contents; an immutable value is returned unchanged. */
    default Value in(List<Variable> heap) {
        return this;
    }

    /** Returns a reference with the present contents of its object. */
    default Value current() {
        return cells().isEmpty()
                ? this
                : Lattice.joinAll(
                                cells().stream().map(Variable::value).toList(),
                                cells().get(0).declared())
                        .in(cells());
    }

    /**
     * Changes the referenced object. If that may be one of several, its other references may still see the old
     * contents.
     */
    default Value update(Value contents) {
        Value next = contents.in(List.of());
        for (Variable cell : cells()) {
            cell.set(cell.needsWeakUpdate(cells()) ? Lattice.join(cell.value(), next, cell.declared()) : next);
        }
        return next.in(cells());
    }

    /** Returns a new object with the same contents. */
    default Value copy() {
        return in(List.of());
    }

    /** Accounts for code that is not evaluated and may change the referenced objects now. */
    default void escape() {
        Mutable.in(this).forEach(Mutable::escape);
    }

    /** Accounts for this reference being stored where it is not followed. */
    default void share() {
        for (Mutable object : Mutable.in(this)) {
            object.escape();
            object.share();
        }
    }
}
