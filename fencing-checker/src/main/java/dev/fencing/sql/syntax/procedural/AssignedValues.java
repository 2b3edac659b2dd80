package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.Limit;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The assignments to variables in procedural SQL, such as {@code SET @sql = …}. Determines which values a variable may
 * hold at a given position.
 */
public final class AssignedValues {

    private static final int MAX_ALTERNATIVES = Limit.DYNAMIC_ALTERNATIVES.value();

    /**
     * A conditional append, such as {@code IF … THEN v_sql := v_sql || ' AND …'; END IF}, is followed only if the
     * variable has at most this many assignments. Real code has far fewer.
     */
    private static final int MAX_CONDITIONAL_ASSIGNMENTS = 64;

    private static final int MAX_APPENDS = Limit.DYNAMIC_APPENDS.value();

    private final Map<String, NavigableMap<Integer, Value>> byName;
    private final RoutineBranches branches;
    private final List<Tokens> expressions;
    private final Map<String, List<Tokens>> assigned = new HashMap<>();
    private final Map<String, List<Tokens>> appended = new HashMap<>();

    AssignedValues(List<Value> values, RoutineBranches branches) {
        Map<String, NavigableMap<Integer, Value>> sorted = new HashMap<>();
        values.forEach(value ->
                sorted.computeIfAbsent(value.name(), name -> new TreeMap<>()).put(value.at(), value));
        this.byName = Map.copyOf(sorted);
        this.branches = branches;
        this.expressions = expressionsOf(values.stream());
        sorted.forEach((name, assignments) -> {
            assigned.put(name, expressionsOf(assignments.values().stream()));
            appended.put(name, expressionsOf(assignments.values().stream().filter(Value::adds)));
        });
    }

    private static List<Tokens> expressionsOf(Stream<Value> values) {
        return values.flatMap(value -> value.expression().stream()).toList();
    }

    /** Returns every expression that is assigned to any variable. */
    public List<Tokens> expressions() {
        return expressions;
    }

    /**
     * One assignment to a variable, such as {@code SET @sql = …}.
     *
     * @param name the variable's name, as {@link Tokens#nameOf} returns it
     * @param at the offset of the variable's name
     * @param expression the assigned expression; empty if the value comes from elsewhere, such as a query result
     * @param adds whether it appends to the previous value ({@code +=}, {@code x := x || …}); the expression may then
     *     be a comma-separated list
     * @param certain whether the statement always assigns; a query that finds no row does not
     */
    public record Value(String name, int at, Optional<Tokens> expression, boolean adds, boolean certain) {

        /** Returns whether the assigned expression uses the variable itself, as in {@code x := upper(x)}. */
        boolean mentionsItself() {
            return expression.filter(this::mentionsItself).isPresent();
        }

        private boolean mentionsItself(Tokens tokens) {
            return tokens.list().stream()
                    .anyMatch(token -> (token.isName() || token.kind() == TokenKind.PARAMETER)
                            && tokens.nameOf(token).equals(name));
        }
    }

    /** Returns whether the routine or batch has an assignment to the named variable. */
    public boolean has(String name) {
        return byName.containsKey(name);
    }

    /**
     * A string value that a variable may hold.
     *
     * @param parts the assignments whose values are concatenated, in source order
     * @param mayGoOn whether the value may be incomplete, because other assignments append to the variable
     */
    public record Text(List<Value> parts, boolean mayGoOn) {

        public Text {
            parts = List.copyOf(parts);
        }
    }

    /**
     * Returns the values that the variable may hold at an offset; empty if they are unknown.
     *
     * <p>The last assignment before the offset applies if the code does not branch between the variable's first
     * assignment and the offset, and no loop can run a later assignment first. Otherwise the value may come from any
     * assignment in the batch.
     */
    public List<Text> reaching(String name, int offset, BiConsumer<Limit, List<Tokens>> skipped) {
        return reportSkipped(name, reaching(name, offset), skipped);
    }

    private List<Text> reaching(String name, int offset) {
        NavigableMap<Integer, Value> values = values(name);
        Map.Entry<Integer, Value> last = values.lowerEntry(offset);
        boolean loopsBack = last != null && branches.mayLoopBackTo(offset) && values.higherKey(last.getKey()) != null;
        if (last == null || loopsBack) {
            return anywhere(name);
        }
        if (branches.areNoneBetween(values.firstKey(), offset)) {
            return inStraightLine(values.headMap(offset, false));
        }
        return values.size() <= MAX_CONDITIONAL_ASSIGNMENTS
                        && branches.areOnlyIfBlocksBetween(values.firstKey(), offset)
                ? withConditionalAppends(values.headMap(offset, false)).orElseGet(() -> anywhere(name))
                : anywhere(name);
    }

    /**
     * Returns the possible strings of a variable that is assigned once and then appended to, partly inside IF blocks.
     * They are the string with none of the conditional appends, with all of them, and with each one alone. Returns
     * empty if the initial value may have been overwritten.
     */
    private Optional<List<Text>> withConditionalAppends(NavigableMap<Integer, Value> values) {
        Value first = values.firstEntry().getValue();
        List<Value> added = values.tailMap(first.at(), false).values().stream().toList();
        List<Value> conditional = added.stream()
                .filter(value -> branches.isConditional(value.at(), first.at()))
                .toList();
        if (first.adds()
                || first.mentionsItself()
                || !first.certain()
                || conditional.size() > MAX_ALTERNATIVES - 2
                || !added.stream().allMatch(value -> value.adds() && value.certain())) {
            return Optional.empty();
        }
        List<Text> texts = new ArrayList<>();
        texts.add(text(first, added, value -> !conditional.contains(value)));
        texts.add(text(first, added, value -> true));
        conditional.forEach(append ->
                texts.add(text(first, added, value -> value.at() == append.at() || !conditional.contains(value))));
        return Optional.of(texts.stream().distinct().toList());
    }

    private static Text text(Value first, List<Value> added, Predicate<Value> included) {
        return new Text(
                Stream.concat(Stream.of(first), added.stream().filter(included)).toList(), false);
    }

    /**
     * Returns the possible values of a variable in code without branches. That is the last assigned value, and also
     * earlier ones if the last assignment may not happen, as with a query that finds no row.
     */
    private static List<Text> inStraightLine(NavigableMap<Integer, Value> values) {
        List<Text> texts = new ArrayList<>();
        for (Value value : values.descendingMap().values()) {
            List<Value> parts = partsOf(value, values);
            if (parts.isEmpty() || texts.size() == MAX_ALTERNATIVES) {
                return List.of();
            }
            texts.add(new Text(parts, false));
            if (value.certain()) {
                return texts;
            }
        }
        return texts;
    }

    /**
     * Returns the assignments that together build the string: the last one that replaces the variable's value, and then
     * each append up to {@code value}. Returns an empty list if the string is unknown.
     */
    private static List<Value> partsOf(Value value, NavigableMap<Integer, Value> values) {
        List<Value> parts = new ArrayList<>(List.of(value));
        Value first = value;
        while (first.adds()) {
            Map.Entry<Integer, Value> earlier = values.lowerEntry(first.at());
            if (earlier == null || !earlier.getValue().certain() || parts.size() == MAX_APPENDS) {
                return List.of();
            }
            first = earlier.getValue();
            parts.add(first);
        }
        Collections.reverse(parts);
        return first.mentionsItself() ? List.of() : parts;
    }

    /** Returns every value that the variable may hold anywhere in the code; empty if they are unknown. */
    public List<Text> anywhere(String name, BiConsumer<Limit, List<Tokens>> skipped) {
        return reportSkipped(name, anywhere(name), skipped);
    }

    private List<Text> anywhere(String name) {
        Collection<Value> values = values(name).values();
        List<Value> initial = values.stream().filter(value -> !value.adds()).toList();
        if (initial.size() > MAX_ALTERNATIVES || initial.stream().anyMatch(Value::mentionsItself)) {
            return List.of();
        }
        boolean added = initial.size() < values.size();
        return initial.stream().map(value -> new Text(List.of(value), added)).toList();
    }

    private NavigableMap<Integer, Value> values(String name) {
        return byName.getOrDefault(name, Collections.emptyNavigableMap());
    }

    /**
     * Calls {@code skipped} if the variable has too many assignments for {@code texts}, its possible values, to include
     * all of them. It passes the exceeded limit and the expressions that were left out. Returns {@code texts}
     * unchanged.
     */
    private List<Text> reportSkipped(String name, List<Text> texts, BiConsumer<Limit, List<Tokens>> skipped) {
        List<Tokens> appends = appended.getOrDefault(name, List.of());
        Limit limit = appends.size() >= MAX_APPENDS ? Limit.DYNAMIC_APPENDS : Limit.DYNAMIC_ALTERNATIVES;
        if (texts.isEmpty() && values(name).size() > MAX_ALTERNATIVES) {
            skipped.accept(limit, assigned.getOrDefault(name, List.of()));
        } else if (appends.size() > MAX_ALTERNATIVES - 2 && texts.stream().anyMatch(Text::mayGoOn)) {
            skipped.accept(limit, appends);
        }
        return texts;
    }
}
