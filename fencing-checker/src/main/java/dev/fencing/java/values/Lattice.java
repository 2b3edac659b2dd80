package dev.fencing.java.values;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The join of abstract values. It keeps every SQL string of either side, and proves only what both sides prove. */
public final class Lattice {

    static final Provenance NULL = new Provenance.Other("null");
    private static final Comparator<Provenance> ORIGINS = Comparator.comparingInt(Lattice::rank)
            .thenComparing(Provenance::isForeign)
            .thenComparing(origin -> origin.foreignType().orElse(""))
            .thenComparing(origin -> origin instanceof Provenance.Other other ? other.code() : "");

    private Lattice() {}

    /**
     * Origins form a chain: null, the claim, unknown, anything else. A null epoch matches no row, so it is harmless.
     */
    public static Provenance join(Provenance one, Provenance other) {
        return ORIGINS.compare(one, other) >= 0 ? one : other;
    }

    static int rank(Provenance origin) {
        if (origin instanceof Provenance.Other) {
            return origin.equals(NULL) ? 0 : 3;
        }
        return origin instanceof Provenance.Claim ? 1 : 2;
    }

    /** Returns the origin of one of two values when the analysis, not the program, leaves open which. */
    public static Provenance blur(Provenance one, Provenance other) {
        return one.getClass() == other.getClass() ? join(one, other) : new Provenance.Unknown();
    }

    public static Value joinAll(Collection<Value> values, Span at) {
        return values.stream().reduce((one, other) -> join(one, other, at)).orElseGet(Value::unknown);
    }

    // Identity is only a shortcut: comparing strings by value would recurse as deep as they are long.
    @SuppressWarnings("ReferenceEquality")
    public static Value join(Value one, Value other, Span at) {
        if (one == other) {
            return one;
        }
        Budget.spend(5 + one.cells().size() + other.cells().size());
        if (one instanceof Value.Fragment || other instanceof Value.Fragment) {
            return fragment(one, at).or(fragment(other, at));
        }
        if (one.isNull() || other.isNull()) {
            Value present = one.isNull() ? other : one;
            return present instanceof Value.Plain plain && !plain.isNull() ? new Value.Plain(plain.origin()) : present;
        }
        Value joined = contents(one, other, at);
        if (!one.cells().isEmpty() || !other.cells().isEmpty()) {
            joined = joined.in(union(cells(one, other, at), cells(other, one, at)));
        }
        return Mutable.replace(one, Mutable.replace(other, joined));
    }

    private static List<Variable> cells(Value value, Value allocated, Span at) {
        return value.cells().isEmpty()
                ? List.of(allocated.cells().get(0).memory.preexisting("", value, at))
                : value.cells();
    }

    private static Value contents(Value one, Value other, Span at) {
        if (one instanceof Value.Plain left && other instanceof Value.Plain right) {
            return new Value.Plain(
                    join(left.origin(), right.origin()),
                    common(left.literal(), right.literal()),
                    common(left.parameter(), right.parameter()),
                    common(left.passed(), right.passed()));
        } else if (one instanceof Value.Definite left && other instanceof Value.Definite right) {
            return new Value.Definite(
                    left.changes().stream().filter(right.changes()::contains).collect(Collectors.toSet()));
        } else if (one instanceof Value.Prepared left && other instanceof Value.Prepared right) {
            return new Value.Prepared(union(left.uses(), right.uses()));
        } else if (one instanceof Value.Building left && other instanceof Value.Building right) {
            return new Value.Building(union(left.statements(), right.statements()));
        } else if (one instanceof Value.Clauses left && other instanceof Value.Clauses right) {
            return new Value.Clauses(left.clauses().or(right.clauses()), List.of());
        } else if (one instanceof Value.StringList left
                && other instanceof Value.StringList right
                && left.around().equals(right.around())) {
            return new Value.StringList(TextExpression.either(left.text(), right.text()), List.of(), left.around());
        } else if (one instanceof Value.Contents || other instanceof Value.Contents) {
            return new Value.Contents(Value.Contents.of(one).join(Value.Contents.of(other)));
        } else if (one instanceof Value.Keyed && (other instanceof Value.Plain || other.getClass() == one.getClass())) {
            return one;
        } else if (other instanceof Value.Keyed && one instanceof Value.Plain) {
            return other;
        } else if (one instanceof Value.Wrapped && one.equals(other)) {
            return one;
        } else if (one instanceof Value.DeclaredText left && other instanceof Value.DeclaredText right) {
            return new Value.DeclaredText(
                    TextExpression.either(left.text(), right.text()), left.ofSubclasses() || right.ofSubclasses());
        }
        // A statement is still checked on the paths on which it exists. The other side is checked where it was created.
        for (Class<?> kind : List.of(Value.Prepared.class, Value.Building.class, Value.Clauses.class)) {
            if (kind.isInstance(one) || kind.isInstance(other)) {
                return kind.isInstance(one) ? one : other;
            }
        }
        if (Value.DeclaredText.textOf(one).isPresent()
                || Value.DeclaredText.textOf(other).isPresent()) {
            return new Value.Text(TextExpression.either(text(one, at), text(other, at)));
        }
        return Sequences.isList(one) || Sequences.isList(other) ? Sequences.join(one, other, at) : Value.unknown();
    }

    private static TextExpression text(Value value, Span at) {
        return Value.DeclaredText.textOf(value)
                .orElseGet(() -> new TextExpression.Hole(
                        at.start(), value instanceof Value.Plain plain ? plain.parameter() : Optional.empty()));
    }

    private static Value.Fragment fragment(Value value, Span at) {
        return value instanceof Value.Fragment fragment ? fragment : Value.Fragment.unknown(at);
    }

    private static <T> Optional<T> common(Optional<T> one, Optional<T> other) {
        return one.equals(other) ? one : Optional.empty();
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        Budget.spend(one.size() + other.size());
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    /** Returns the contents of a cell after an unknown change. They still show violations, but prove nothing. */
    public static Value unproved(Value contents) {
        if (contents instanceof Value.Text text) {
            return new Value.Text(text.text().then(new TextExpression.Incomplete()));
        } else if (contents instanceof Value.DeclaredText text) {
            return new Value.DeclaredText(text.text().then(new TextExpression.Incomplete()), text.ofSubclasses());
        } else if (contents instanceof Value.StringList list) {
            return new Value.StringList(list.text().then(new TextExpression.Incomplete()), List.of(), list.around());
        } else if (contents instanceof Value.Clauses builder) {
            return new Value.Clauses(builder.clauses().unknown(), List.of());
        } else if (contents instanceof Value.Contents held) {
            return new Value.Contents(held.entries().unproved());
        }
        return Sequences.isList(contents) ? Sequences.unproved(contents) : contents;
    }
}
