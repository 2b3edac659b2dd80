package dev.fencing.code.value;

import dev.fencing.code.library.Operation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** What is known of the value of an expression. */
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
     * Text that a constant object or list keeps. A write in it is judged where it is written, and not once more.
     *
     * @param ofSubclasses whether it is any of those that the subclasses of a class give
     */
    record Kept(TextExpression text, boolean ofSubclasses) implements Value {

        public Kept(TextExpression text) {
            this(text, false);
        }

        /** Any of some texts; nothing if one of them is no text. */
        public static Optional<Value> anyOf(List<Value> values) {
            List<TextExpression> texts =
                    values.stream().flatMap(value -> textOf(value).stream()).toList();
            return texts.isEmpty() || texts.size() < values.size()
                    ? Optional.empty()
                    : texts.stream().reduce(TextExpression::either).map(Kept::new);
        }

        public static Optional<TextExpression> textOf(Value value) {
            if (value instanceof Kept kept) {
                return Optional.of(kept.text);
            }
            return value instanceof Text known ? Optional.of(known.text()) : Optional.empty();
        }
    }

    /**
     * Strings to be joined, each followed by a marker; {@code around} holds the arguments of a {@code StringJoiner}.
     */
    record Listed(TextExpression text, List<Variable> cells, List<Expression> around) implements Value {
        @Override
        public Value in(List<Variable> heap) {
            return new Listed(text, heap, around);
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

    /** An object that is made and filled where it can be seen, with what it gives under the names of its properties. */
    record Made(NamedValues values) implements Value {}

    /** Values by name: a map, a parameter source. */
    record Named(NamedValues values) implements Value {}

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

    /** A list of unknown length: the origins of its first elements, of its last ones in reverse, and of any element. */
    record Sequence(List<Source> front, List<Source> back, Source any, List<Variable> cells) implements Value {
        @Override
        public Value in(List<Variable> heap) {
            return new Sequence(front, back, any, heap);
        }

        @Override
        public Source origin(String written) {
            return any;
        }
    }

    /**
     * A statement that is being put together call by call.
     *
     * @param statements all that it may be; more than one behind a branch
     */
    record Building(List<BuiltStatement> statements) implements Value {
        public Building {
            statements = List.copyOf(statements);
        }

        public void change(Consumer<StatementParts> change) {
            statements.forEach(each -> each.change(change));
        }
    }

    /**
     * Conditions and assignments that are gathered.
     *
     * @param tables those whose rows they are for; none, if somebody else says so
     */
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

    /** A statement whose clauses are given one by one. One that is kept in a variable changes with it. */
    record Clauses(dev.fencing.code.value.Clauses clauses, List<Variable> cells) implements Value {
        @Override
        public Value in(List<Variable> heap) {
            return new Clauses(clauses, heap);
        }
    }

    /**
     * A part of a statement that is put together: a table, a column, a condition, a value.
     *
     * @param bound what is bound to the parameters in it, by their names
     * @param qualifier what the columns of a table are qualified with
     * @param column its name without what qualifies it, if it is a column
     */
    record Fragment(
            TextExpression text,
            Map<String, SqlUse.Bound> bound,
            Optional<String> qualifier,
            Optional<TextExpression> column)
            implements Value {

        public static final Fragment NONE =
                new Fragment(new TextExpression.Nothing(), Map.of(), Optional.empty(), Optional.empty());

        public Fragment {
            bound = Map.copyOf(bound);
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
            return new Fragment(text.then(next.text), bound(next), Optional.empty(), Optional.empty());
        }

        public Fragment or(Fragment other) {
            return new Fragment(
                    TextExpression.either(text, other.text), bound(other), Optional.empty(), Optional.empty());
        }

        /** This part, which has the parameters of another in it. */
        public Fragment binding(Fragment other) {
            return new Fragment(text, bound(other), Optional.empty(), Optional.empty());
        }

        private Map<String, SqlUse.Bound> bound(Fragment other) {
            Map<String, SqlUse.Bound> all = new HashMap<>(bound);
            other.bound.forEach((name, value) -> all.merge(name, value, SqlUse.Bound::or));
            return all;
        }

        public Fragment then(String next, Span at) {
            return then(of(next, at));
        }

        /** A parameter of this name, and what is bound to it. */
        public static Fragment parameter(String name, SqlUse.Bound value) {
            return new Fragment(
                    of(":" + name, value.at()).text, Map.of(name, value), Optional.empty(), Optional.empty());
        }

        /** This part, which stands in another file, as it is used here. */
        private Fragment from(String name, Span use) {
            return new Fragment(new TextExpression.Constant(name, use.start(), text, false), bound, qualifier, column);
        }

        public Fragment enclosed(Span at) {
            return of("(", at).then(this).then(")", at);
        }

        /** A value that is bound where it stands, or a column. */
        @Override
        public Source origin(String written) {
            if (bound.isEmpty()) {
                return Expansion.only(text).isPresent() ? new Source.Other(written) : new Source.Unknown();
            }
            return bound.size() == 1 ? bound.values().iterator().next().source() : new Source.Unknown();
        }

        public Fragment unqualified() {
            return column.map(Fragment::of).orElse(this);
        }
    }

    /**
     * Anything else.
     *
     * @param origin whether it is the claim's epoch
     * @param literal what it is as text, if that is written down
     * @param parameter which parameter of the method it is, from 0
     * @param passed where it was passed to the helper that is being read
     */
    record Plain(Source origin, Optional<String> literal, Optional<Integer> parameter, Optional<Span> passed)
            implements Value {
        public Plain(Source origin) {
            this(origin, Optional.empty(), Optional.empty());
        }

        public Plain(Source origin, Optional<String> literal, Optional<Integer> parameter) {
            this(origin, literal, parameter, Optional.empty());
        }

        public Plain passedAt(Span at) {
            return new Plain(origin, literal, parameter, passed.or(() -> Optional.of(at)));
        }
    }

    static Value unknown() {
        return new Plain(new Source.Unknown());
    }

    static Value nothing() {
        return new Plain(new Source.Other("null"), Optional.of("null"), Optional.empty());
    }

    static Value other(String what) {
        return new Plain(new Source.Other(what));
    }

    static Value number(int number) {
        String written = String.valueOf(number);
        return new Plain(new Source.Other(written), Optional.of(written), Optional.empty());
    }

    static Value claim() {
        return new Plain(new Source.Claim());
    }

    /** The small number that it is known to be: the place of a parameter, the index of an element. */
    default Optional<Integer> number() {
        return this instanceof Plain plain
                ? plain.literal().filter(text -> text.matches("\\d{1,5}")).map(Integer::valueOf)
                : Optional.empty();
    }

    /** Whether it is the epoch of the claim, or the token that holds it. */
    default boolean isClaim() {
        return this instanceof Plain plain && plain.origin() instanceof Source.Claim;
    }

    /**
     * What a caller has of the value that a helper gives it.
     *
     * @param helper the helper's name
     * @param call where it is called, if the helper stands in another file, and so does its text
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
        boolean kept = this instanceof Named
                || this instanceof Made
                || this instanceof Sequence
                || this instanceof Prepared
                || (call.isEmpty() && this instanceof Wrapped);
        return kept ? Optional.of(this) : Optional.empty();
    }

    /** What it is to a parameter of a statement that it is bound to. */
    default Source origin(String written) {
        if (this instanceof Plain plain) {
            return plain.origin();
        }
        return this instanceof Named || this instanceof Row ? new Source.Unknown() : new Source.Other(written);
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
            boolean weak = cells().size() > 1 && cell.hasOtherReferrer(cells());
            cell.set(weak ? Lattice.join(cell.value(), next, cell.declared()) : next);
        }
        return next.in(cells());
    }
}
