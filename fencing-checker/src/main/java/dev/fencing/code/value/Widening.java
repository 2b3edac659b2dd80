package dev.fencing.code.value;

import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes the store at a loop head so that the iteration terminates. */
public final class Widening {

    /** A string that is still changing after this many passes is marked as incomplete. */
    private static final int MAX_STRING_PASSES = 4;

    /** Each pass allocates new statements and maps, so they never compare equal. Two passes show how they combine. */
    private static final int OBJECT_PASSES = 2;

    private final int pass;
    private boolean changed;

    private Widening(int pass) {
        this.pass = pass;
    }

    /** Returns the store for the next pass, or nothing if the previous one covers another iteration. */
    public static Optional<Store> next(Store previous, Store afterIteration, int pass) {
        Widening widening = new Widening(pass);
        Store next = previous.merge(afterIteration, widening::widen);
        return widening.changed ? Optional.of(next) : Optional.empty();
    }

    // An untouched variable holds the same instance.
    @SuppressWarnings("ReferenceEquality")
    private Value widen(Value previous, Value next, Variable variable) {
        if (previous == next) {
            return previous;
        }
        Value joined = Lattice.join(previous, next, variable.declared());
        if (pass > 1 && previous == variable.initial.orElse(null)) {
            // The cell was created by this pass, and the next would create its own.
            return joined;
        }
        if (joined.cells().isEmpty() && previous instanceof Value.Text before && joined instanceof Value.Text both) {
            return new Value.Text(
                    widen(before.text(), Value.DeclaredText.textOf(next).orElse(both.text())));
        }
        if (joined.cells().isEmpty()
                && previous instanceof Value.StringList before
                && next instanceof Value.StringList after) {
            return new Value.StringList(widen(before.text(), after.text()), List.of(), before.around());
        }
        if (previous instanceof Value.Contents before && joined instanceof Value.Contents both) {
            changed |= !before.entries().signature().equals(both.entries().signature());
            return joined;
        }
        // A later iteration may execute a builder with the steps of this one.
        changed |= pass == 1 && next instanceof Value.Definite;
        changed |= previous.getClass() != joined.getClass()
                || (isScalar(joined)
                        ? !joined.equals(previous)
                        : pass <= OBJECT_PASSES || !origins(joined).equals(origins(previous)));
        return joined;
    }

    private TextExpression widen(TextExpression previous, TextExpression next) {
        if (pass > MAX_STRING_PASSES
                && previous instanceof TextExpression.Joined marked
                && marked.right() instanceof TextExpression.Incomplete) {
            return previous;
        }
        Optional<TextExpression> appended = TextExpression.growth(previous, next);
        if (appended.filter(TextExpression.Nothing.class::isInstance).isPresent()
                || (appended.isEmpty() && covers(previous, next))) {
            return previous;
        }
        TextExpression widened = appended.map(part -> previous.then(new TextExpression.Repeated(part)))
                .orElseGet(() -> TextExpression.either(previous, next));
        if (pass > 1
                && appended.isPresent()
                && previous instanceof TextExpression.Joined joined
                && joined.right() instanceof TextExpression.Repeated loop) {
            if (covers(loop.part(), appended.get())) {
                return previous;
            }
            widened =
                    joined.left().then(new TextExpression.Repeated(TextExpression.either(loop.part(), appended.get())));
        }
        changed = true;
        return pass < MAX_STRING_PASSES ? widened : new TextExpression.Joined(widened, new TextExpression.Incomplete());
    }

    private static boolean covers(TextExpression known, TextExpression other) {
        Expansion.Values values = Expansion.all(known);
        if (!values.complete()) {
            return true;
        }
        Set<String> strings =
                values.alternatives().stream().map(each -> each.atUse().text()).collect(Collectors.toSet());
        Expansion.Values others = Expansion.all(other);
        return others.complete()
                && others.alternatives().stream()
                        .allMatch(each -> strings.contains(each.atUse().text()));
    }

    private static boolean isScalar(Value value) {
        return value.cells().isEmpty()
                && (value instanceof Value.Plain || value instanceof Value.Definite || value instanceof Value.Sequence);
    }

    /** Returns each distinct origin in a list or batch with its position, of which there are finitely many. */
    private static Set<List<?>> origins(Value value) {
        Set<List<?>> origins = new HashSet<>();
        if (value instanceof Value.Row row) {
            for (int i = 0; i < row.elements().size(); i++) {
                Value element = row.elements().get(i);
                origins.addAll(
                        element instanceof Value.Plain plain ? Set.of(List.of(i, plain.origin())) : origins(element));
            }
        }
        return origins;
    }
}
