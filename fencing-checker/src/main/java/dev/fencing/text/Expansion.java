package dev.fencing.text;

import dev.fencing.budget.Budget;
import dev.fencing.sql.SqlText;
import dev.fencing.text.TextExpression.Applied;
import dev.fencing.text.TextExpression.Choice;
import dev.fencing.text.TextExpression.Constant;
import dev.fencing.text.TextExpression.Hole;
import dev.fencing.text.TextExpression.Joined;
import dev.fencing.text.TextExpression.Literal;
import dev.fencing.text.TextExpression.Shortened;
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
 * The texts that an expression can give, a bounded number of them.
 *
 * <p>Up to {@value #MANY} combinations of choices are all formed. Behind that, each further choice is tried out on one
 * text alone, so that each piece still stands in some text; and where even that would be too many, it is a hole. Text
 * beyond a bound in its pieces and length is a hole too.
 */
public final class Expansion {

    private static final int MANY = 32;
    private static final int MAX_COMBINATIONS = 1024;
    private static final int TOO_MANY = 256;
    private static final int DEEP = 64;
    private static final int MOST_LEAVES = 100_000;
    private static final long MOST_CHARACTERS = 64L * 1024 * 1024;

    private int leaves = MOST_LEAVES;
    private long characters = MOST_CHARACTERS;

    private final int combinations;
    private boolean complete = true;

    /** Values of a string, and whether they are all of its values. */
    public record Values(List<Alternative> alternatives, boolean complete) {}

    private Expansion(int combinations) {
        this.combinations = combinations;
    }

    /** Returns a sample in which every piece occurs. A proof needs {@link #all}. */
    public static List<Alternative> of(TextExpression expression) {
        return alternatives(new Expansion(MANY).pieces(expression));
    }

    /** Returns every value, or a sample if there are more than {@value #MAX_COMBINATIONS}. */
    public static Values all(TextExpression expression) {
        Expansion expansion = new Expansion(MAX_COMBINATIONS);
        List<Piece> pieces = expansion.pieces(expression);
        return new Values(expansion.complete ? alternatives(pieces) : of(expression), expansion.complete);
    }

    /** Returns the same sample as {@link #of}, lazily and without source positions, which is much cheaper. */
    public static Stream<String> strings(TextExpression expression) {
        // Most questions are settled by the first value, which takes linear time.
        Expansion first = new Expansion(1);
        return Stream.of(first, new Expansion(MANY))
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
        return expand(expression, new Place(0, true, null, List.of()), 0);
    }

    private static List<Alternative> alternatives(List<Piece> pieces) {
        Set<String> seen = new HashSet<>();
        return pieces.stream()
                .filter(piece -> pieces.size() == 1 || seen.add(piece.plain().text()))
                .map(Piece::join)
                .toList();
    }

    /** The text of an expression that can give one text alone, all of which is known. */
    public static Optional<String> only(TextExpression expression) {
        List<String> all = strings(expression).limit(2).toList();
        return all.size() == 1 && all.get(0).indexOf(SqlText.HOLE) < 0 ? Optional.of(all.get(0)) : Optional.empty();
    }

    /** Where the pieces inside a constant stand. */
    record Place(int use, boolean here, @Nullable Place outer, List<TextExpression> arguments) {

        boolean isTop() {
            return outer == null;
        }
    }

    private List<Piece> expand(TextExpression expression, Place top, int depth) {
        List<Piece> found = List.of(Piece.NONE);
        if (depth > DEEP) {
            complete = false;
            return List.of(Piece.NONE.thenHole(top.use, Optional.empty()));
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
            if (isSpent(next, found.size())) {
                complete = false;
                return each(found, piece -> piece.thenHole(top.use, Optional.empty()));
            }
            found = append(found, next, top, depth);
        }
        return found;
    }

    /** Whether no more may be said: text that is put together of itself again and again has no end. */
    private boolean isSpent(TextExpression next, int alternatives) {
        Budget.spend(alternatives);
        leaves -= 1 + alternatives / MANY;
        if (next instanceof Literal literal) {
            characters -= (long) literal.text().length() * alternatives;
        }
        return (!complete && combinations == MAX_COMBINATIONS) || leaves < 0 || characters < 0;
    }

    private List<Piece> append(List<Piece> found, TextExpression next, Place top, int depth) {
        if (next instanceof Literal literal) {
            return each(found, piece -> piece.thenText(literal.text(), top));
        }
        if (next instanceof Hole hole) {
            if (hole.parameter().isPresent() && hole.parameter().get() < top.arguments.size()) {
                Place outside = new Place(top.use, false, top, List.of());
                return cross(found, expand(top.arguments.get(hole.parameter().get()), outside, depth + 1), top);
            }
            int source = top.isTop() ? hole.source() : top.use;
            return each(found, piece -> piece.thenHole(source, hole.parameter()));
        }
        if (next instanceof Choice choice) {
            return cross(found, choices(choice, top, depth), top);
        }
        if (next instanceof TextExpression.Repeated repeated) {
            List<Piece> once = expand(repeated.part(), top, depth + 1);
            complete &= combinations > 1;
            return combinations == 1
                    ? cross(found, once, top)
                    : cross(
                            found,
                            distinct(Stream.of(once, cross(once, once, top), List.of(Piece.NONE))
                                    .flatMap(List::stream)
                                    .toList()),
                            top);
        }
        complete &= !(next instanceof TextExpression.Incomplete);
        if (next instanceof Constant constant) {
            // A pattern that a constant holds is filled with what the method is given.
            Place inside =
                    new Place(top.isTop() ? constant.use() : top.use, top.here && constant.here(), top, top.arguments);
            List<Piece> named = each(found, piece -> piece.thenConstant(constant.name()));
            return cross(named, expand(constant.value(), inside, depth + 1), top);
        }
        if (next instanceof Applied applied) {
            Place inside = new Place(applied.use(), false, top, applied.arguments());
            return cross(found, expand(applied.template(), inside, depth + 1), top);
        }
        if (next instanceof Shortened shortened) {
            List<Piece> whole = expand(shortened.text(), top, depth + 1);
            return cross(found, each(whole, piece -> piece.shortened(shortened.characters())), top);
        }
        return found;
    }

    /** The alternatives of a chain of choices, which is deep on either side. */
    private List<Piece> choices(Choice choice, Place top, int depth) {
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
                found.addAll(expand(next, top, depth + 1));
            }
        }
        return distinct(found);
    }

    /** Different paths often build the same string, which must not count towards the limit twice. */
    private static List<Piece> distinct(Collection<Piece> pieces) {
        if (pieces.size() <= MANY / 4) {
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

    private List<Piece> cross(List<Piece> before, List<Piece> after, Place place) {
        if (after.size() == 1) {
            Piece one = after.get(0);
            return each(before, piece -> piece.then(one));
        }
        List<Piece> all = new ArrayList<>();
        boolean few = before.size() == 1 || (long) before.size() * after.size() <= combinations;
        complete &= few;
        if (!few && before.size() + after.size() > TOO_MANY) {
            return each(before, piece -> piece.thenHole(place.use, Optional.empty()));
        }
        Budget.spend(few ? (long) before.size() * after.size() : before.size() + after.size());
        for (int i = 0; i < after.size(); i++) {
            for (int j = 0; j < (few || i == 0 ? before.size() : 1); j++) {
                all.add(before.get(j).then(after.get(i)));
            }
        }
        return all;
    }
}
