package dev.fencing.code.value;

import dev.fencing.code.tree.Span;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.TextExpression;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The join of abstract values. It keeps every SQL string of either side, and proves only what both sides prove. */
public final class Lattice {

    static final Source NULL = new Source.Other("null");
    private static final Comparator<Source> ORIGINS = Comparator.comparingInt(Lattice::rank)
            .thenComparing(origin -> origin instanceof Source.Other other ? other.what() : "");

    private Lattice() {}

    /**
     * Origins form a chain: null, the claim, unknown, anything else. A null epoch matches no row, so it is harmless.
     */
    public static Source join(Source one, Source other) {
        return ORIGINS.compare(one, other) >= 0 ? one : other;
    }

    static int rank(Source origin) {
        if (origin instanceof Source.Other) {
            return origin.equals(NULL) ? 0 : 3;
        }
        return origin instanceof Source.Claim ? 1 : 2;
    }

    /** Returns the origin of one of two values when the analysis, not the program, leaves open which. */
    public static Source blur(Source one, Source other) {
        return one.getClass() == other.getClass() ? join(one, other) : new Source.Unknown();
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
        if (one instanceof Value.Fragment || other instanceof Value.Fragment) {
            return fragment(one, at).or(fragment(other, at));
        }
        if (one.isNull() || other.isNull()) {
            Value present = one.isNull() ? other : one;
            return present instanceof Value.Plain plain && !plain.isNull() ? new Value.Plain(plain.origin()) : present;
        }
        Value joined = contents(one, other, at);
        return one.cells().isEmpty() && other.cells().isEmpty()
                ? joined
                : joined.in(union(cells(one, other, at), cells(other, one, at)));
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
        } else if (one instanceof Value.Named left && other instanceof Value.Named right) {
            return new Value.Named(left.values().or(right.values()));
        } else if (one instanceof Value.Bean left && other instanceof Value.Bean right) {
            return new Value.Bean(left.values().or(right.values()));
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
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
