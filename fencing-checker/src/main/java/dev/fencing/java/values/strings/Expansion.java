package dev.fencing.java.values.strings;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.values.strings.TextExpression.Applied;
import dev.fencing.java.values.strings.TextExpression.Choice;
import dev.fencing.java.values.strings.TextExpression.Constant;
import dev.fencing.java.values.strings.TextExpression.Hole;
import dev.fencing.java.values.strings.TextExpression.Joined;
import dev.fencing.java.values.strings.TextExpression.Literal;
import dev.fencing.java.values.strings.TextExpression.Shortened;
import dev.fencing.sql.SqlText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates a bounded number of the values of a string expression.
 *
 * <p>All combinations of choices are generated up to a limit of {@value #SAMPLE_SIZE}. Past that, each further choice
 * is combined with only one value, so that every piece still occurs in some value. If even that gives too many, the
 * choice becomes a hole. So does text past the limits on the number and length of pieces.
 */
public final class Expansion {

    private static final int SAMPLE_SIZE = 32;
    private static final int MAX_COMBINATIONS = 1024;
    private static final int MAX_SAMPLE_SIZE = 256;
    private static final int MAX_DEPTH = 64;
    private static final int MAX_LEAVES = 100_000;
    private static final long MAX_CHARACTERS = 64L * 1024 * 1024;

    private int leaves = MAX_LEAVES;
    private long characters = MAX_CHARACTERS;

    private final int combinations;
    private boolean complete = true;

    /** The values of a string, and whether the list is complete. */
    public record Values(List<Alternative> alternatives, boolean complete) {}

    private Expansion(int combinations) {
        this.combinations = combinations;
    }

    /** Returns a sample in which every piece occurs. A proof needs {@link #all}. */
    public static List<Alternative> of(TextExpression expression) {
        return alternatives(new Expansion(SAMPLE_SIZE).pieces(expression));
    }

    /** Returns every value, or a sample if there are more than {@value #MAX_COMBINATIONS}. */
    public static Values all(TextExpression expression) {
        Expansion expansion = new Expansion(MAX_COMBINATIONS);
        List<Piece> pieces = expansion.pieces(expression);
        return new Values(expansion.complete ? alternatives(pieces) : of(expression), expansion.complete);
    }

    /** Returns the same sample as {@link #of}, lazily and without source positions, which is much cheaper. */
    public static Stream<String> strings(TextExpression expression) {
        // Most callers need only the first value, which takes linear time.
        Expansion first = new Expansion(1);
        return Stream.of(first, new Expansion(SAMPLE_SIZE))
                .filter(each -> each == first || !first.complete)
                .flatMap(each -> each.pieces(expression).stream())
                .map(piece -> piece.plain().text())
                .distinct();
    }

    /** Returns every value without source positions, or nothing if {@link #all} would be incomplete. */
    public static Optional<Set<String>> allStrings(TextExpression expression) {
        Expansion expansion = new Expansion(MAX_COMBINATIONS);
        List<Piece> pieces = expansion.pieces(expression);
        return expansion.complete
                ? Optional.of(pieces.stream().map(piece -> piece.plain().text()).collect(Collectors.toSet()))
                : Optional.empty();
    }

    private List<Piece> pieces(TextExpression expression) {
        return expand(expression, new Context(0, true, null, List.of()), 0);
    }

    private static List<Alternative> alternatives(List<Piece> pieces) {
        Set<String> seen = new HashSet<>();
        return pieces.stream()
                .filter(piece -> pieces.size() == 1 || seen.add(piece.plain().text()))
                .map(Piece::join)
                .toList();
    }

    /** Returns the expression's value if it has exactly one and that has no holes. */
    public static Optional<String> only(TextExpression expression) {
        List<String> all = strings(expression).limit(2).toList();
        return all.size() == 1 && all.get(0).indexOf(SqlText.HOLE) < 0 ? Optional.of(all.get(0)) : Optional.empty();
    }

    /** The context of an expansion: where the enclosing constant or template is used, and its arguments. */
    record Context(int use, boolean here, @Nullable Context outer, List<TextExpression> arguments) {

        boolean isOutermost() {
            return outer == null;
        }
    }

    private List<Piece> expand(TextExpression expression, Context context, int depth) {
        List<Piece> found = List.of(Piece.NONE);
        if (depth > MAX_DEPTH) {
            complete = false;
            return List.of(Piece.NONE.thenHole(context.use, Optional.empty()));
        }
        Deque<TextExpression> rest = new ArrayDeque<>();
        rest.push(expression);
        while (!rest.isEmpty()) {
            TextExpression next = rest.pop();
            if (next instanceof Joined joined) {
                rest.push(joined.right());
                rest.push(joined.left());
                continue;
            }
            if (exceedsLimits(next, found.size())) {
                complete = false;
                return each(found, piece -> piece.thenHole(context.use, Optional.empty()));
            }
            found = append(found, next, context, depth);
        }
        return found;
    }

    /**
     * Charges for a piece and returns whether a limit is reached. A string built from itself can grow exponentially.
     */
    private boolean exceedsLimits(TextExpression next, int alternatives) {
        Budget.spend(alternatives);
        leaves -= 1 + alternatives / SAMPLE_SIZE;
        if (next instanceof Literal literal) {
            characters -= (long) literal.text().length() * alternatives;
        }
        return isAbandoned() || leaves < 0 || characters < 0;
    }

    /** Nobody uses an incomplete result of the search for all values. */
    private boolean isAbandoned() {
        return !complete && combinations == MAX_COMBINATIONS;
    }

    private List<Piece> append(List<Piece> found, TextExpression next, Context context, int depth) {
        if (next instanceof Literal literal) {
            return each(found, piece -> piece.thenText(literal.text(), context));
        }
        if (next instanceof Hole hole) {
            if (hole.parameter().isPresent() && hole.parameter().get() < context.arguments.size()) {
                Context outside = new Context(context.use, false, context, List.of());
                return cross(
                        found, expand(context.arguments.get(hole.parameter().get()), outside, depth + 1), context);
            }
            int source = context.isOutermost() ? hole.source() : context.use;
            return each(found, piece -> piece.thenHole(source, hole.parameter()));
        }
        if (next instanceof Choice choice) {
            return cross(found, choices(choice, context, depth), context);
        }
        if (next instanceof TextExpression.Repeated repeated) {
            List<Piece> once = expand(repeated.part(), context, depth + 1);
            complete &= combinations > 1;
            return combinations == 1
                    ? cross(found, once, context)
                    : cross(
                            found,
                            distinct(Stream.of(once, cross(once, once, context), List.of(Piece.NONE))
                                    .flatMap(List::stream)
                                    .toList()),
                            context);
        }
        complete &= !(next instanceof TextExpression.Incomplete);
        if (next instanceof Constant constant) {
            // A constant may hold a format string, whose holes refer to the enclosing arguments.
            Context inside = new Context(
                    context.isOutermost() ? constant.use() : context.use,
                    context.here && constant.here(),
                    context,
                    context.arguments);
            List<Piece> named = each(found, piece -> piece.thenConstant(constant.name()));
            return cross(named, expand(constant.value(), inside, depth + 1), context);
        }
        if (next instanceof Applied applied) {
            Context inside = new Context(applied.use(), false, context, applied.arguments());
            return cross(found, expand(applied.template(), inside, depth + 1), context);
        }
        if (next instanceof Shortened shortened) {
            List<Piece> whole = expand(shortened.text(), context, depth + 1);
            return cross(found, each(whole, piece -> piece.shortened(shortened.characters())), context);
        }
        return found;
    }

    /**
     * Returns the alternatives of nested choices, without recursion, because they may be nested deeply on either side.
     */
    private List<Piece> choices(Choice choice, Context context, int depth) {
        Set<Piece> found = new LinkedHashSet<>();
        Deque<TextExpression> rest = new ArrayDeque<>();
        Set<TextExpression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        rest.push(choice);
        while (!rest.isEmpty()) {
            TextExpression next = rest.pop();
            Budget.spend(1);
            if (!seen.add(next)) {
                continue;
            }
            if (next instanceof Choice inner) {
                complete &= combinations > 1;
                if (combinations > 1) {
                    rest.push(inner.other());
                }
                rest.push(inner.one());
            } else {
                found.addAll(expand(next, context, depth + 1));
            }
            if (isAbandoned()) {
                return List.of(Piece.NONE);
            }
        }
        return distinct(found);
    }

    /** Different paths often build the same string, which must not count towards the limit twice. */
    private static List<Piece> distinct(Collection<Piece> pieces) {
        if (pieces.size() <= SAMPLE_SIZE / 4) {
            return List.copyOf(pieces);
        }
        Map<Piece.Plain, Piece> byValue = new LinkedHashMap<>();
        for (Piece piece : pieces) {
            byValue.putIfAbsent(piece.plain(), piece);
        }
        return List.copyOf(byValue.values());
    }

    private interface Step {
        Piece apply(Piece before);
    }

    private static List<Piece> each(List<Piece> pieces, Step step) {
        List<Piece> all = new ArrayList<>(pieces.size());
        for (Piece piece : pieces) {
            all.add(step.apply(piece));
        }
        return all;
    }

    private List<Piece> cross(List<Piece> before, List<Piece> after, Context context) {
        if (after.size() == 1) {
            Piece one = after.get(0);
            return each(before, piece -> piece.then(one));
        }
        List<Piece> all = new ArrayList<>();
        boolean withinLimit = before.size() == 1 || (long) before.size() * after.size() <= combinations;
        complete &= withinLimit;
        if (!withinLimit && before.size() + after.size() > MAX_SAMPLE_SIZE) {
            return each(before, piece -> piece.thenHole(context.use, Optional.empty()));
        }
        Budget.spend(withinLimit ? (long) before.size() * after.size() : before.size() + after.size());
        for (int i = 0; i < after.size(); i++) {
            for (int j = 0; j < (withinLimit || i == 0 ? before.size() : 1); j++) {
                all.add(before.get(j).then(after.get(i)));
            }
        }
        return all;
    }
}
