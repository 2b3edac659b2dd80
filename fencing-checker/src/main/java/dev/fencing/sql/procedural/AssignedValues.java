package dev.fencing.sql.procedural;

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

/** The expressions that code assigns to its variables ({@code SET @sql = …}), and which of them reach a place. */
public final class AssignedValues {

    private static final int MOST = Limit.DYNAMIC_ALTERNATIVES.value();

    /** More pieces than anybody adds to a text under conditions. */
    private static final int MOST_OPTIONS = 64;

    private static final int MOST_PARTS = Limit.DYNAMIC_APPENDS.value();

    private final Map<String, NavigableMap<Integer, Value>> byName;
    private final Branches branches;
    private final List<Tokens> expressions;
    private final Map<String, List<Tokens>> assigned = new HashMap<>();
    private final Map<String, List<Tokens>> appended = new HashMap<>();

    AssignedValues(List<Value> values, Branches branches) {
        Map<String, NavigableMap<Integer, Value>> sorted = new HashMap<>();
        values.forEach(value ->
                sorted.computeIfAbsent(value.name(), name -> new TreeMap<>()).put(value.at(), value));
        this.byName = Map.copyOf(sorted);
        this.branches = branches;
        this.expressions = expressionsOf(values.stream());
        sorted.forEach((name, own) -> {
            assigned.put(name, expressionsOf(own.values().stream()));
            appended.put(name, expressionsOf(own.values().stream().filter(Value::adds)));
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
     * One assignment.
     *
     * @param name the variable's, as {@link Tokens#nameOf} has it
     * @param at where the variable's name stands
     * @param expression what it is given; empty if that is no expression of the text, such as a row of a query
     * @param adds whether it is added to what the variable held before ({@code +=}, {@code x := x || …}); then it may
     *     be several expressions, separated by commas
     * @param certain whether the statement surely assigns it: a query may find no row
     */
    public record Value(String name, int at, Optional<Tokens> expression, boolean adds, boolean certain) {

        /** Whether the variable itself stands in the expression. */
        boolean mentionsItself() {
            return expression.filter(this::mentionsItself).isPresent();
        }

        private boolean mentionsItself(Tokens tokens) {
            return tokens.list().stream()
                    .anyMatch(token -> (token.isName() || token.kind() == TokenKind.PARAMETER)
                            && tokens.nameOf(token).equals(name));
        }
    }

    /** Whether anything is assigned to the variable. */
    public boolean has(String name) {
        return byName.containsKey(name);
    }

    /**
     * A text that a variable may hold.
     *
     * @param parts the values that it is put together from, in the order of the text
     * @param mayGoOn whether the code may add more behind them
     */
    public record Text(List<Value> parts, boolean mayGoOn) {

        public Text {
            parts = List.copyOf(parts);
        }
    }

    /**
     * The texts one of which the variable holds at a place; none if that is not known.
     *
     * <p>Where the code runs straight from the variable's first assignment to the place, and what is assigned behind
     * the place cannot come round to it, it is the last one before it. Otherwise any of the batch may have run last.
     */
    public List<Text> reaching(String name, int place, BiConsumer<Limit, List<Tokens>> skipped) {
        return reporting(name, reaching(name, place), skipped);
    }

    private List<Text> reaching(String name, int place) {
        NavigableMap<Integer, Value> values = values(name);
        Map.Entry<Integer, Value> last = values.lowerEntry(place);
        boolean comesRound = last != null && branches.mayComeRoundTo(place) && values.higherKey(last.getKey()) != null;
        if (last == null || comesRound) {
            return anywhere(name);
        }
        if (branches.areNoneBetween(values.firstKey(), place)) {
            return straight(values.headMap(place, false));
        }
        return values.size() <= MOST_OPTIONS && branches.areOnlyOptionsBetween(values.firstKey(), place)
                ? optional(values.headMap(place, false)).orElseGet(() -> anywhere(name))
                : anywhere(name);
    }

    /**
     * A value to which others are added, some of them only under a condition: the text without those, with all of them,
     * and with each alone. Empty if another value may have taken its place.
     */
    private Optional<List<Text>> optional(NavigableMap<Integer, Value> values) {
        Value first = values.firstEntry().getValue();
        List<Value> added = values.tailMap(first.at(), false).values().stream().toList();
        List<Value> options = added.stream()
                .filter(value -> branches.isOptional(value.at(), first.at()))
                .toList();
        if (first.adds()
                || first.mentionsItself()
                || !first.certain()
                || options.size() > MOST - 2
                || !added.stream().allMatch(value -> value.adds() && value.certain())) {
            return Optional.empty();
        }
        List<Text> texts = new ArrayList<>();
        texts.add(text(first, added, value -> !options.contains(value)));
        texts.add(text(first, added, value -> true));
        options.forEach(option ->
                texts.add(text(first, added, value -> value.at() == option.at() || !options.contains(value))));
        return Optional.of(texts.stream().distinct().toList());
    }

    private static Text text(Value first, List<Value> added, Predicate<Value> run) {
        return new Text(
                Stream.concat(Stream.of(first), added.stream().filter(run)).toList(), false);
    }

    /** The last of some values that run one after the other, and the ones before it if it may not be assigned. */
    private static List<Text> straight(NavigableMap<Integer, Value> values) {
        List<Text> texts = new ArrayList<>();
        for (Value value : values.descendingMap().values()) {
            List<Value> parts = partsOf(value, values);
            if (parts.isEmpty() || texts.size() == MOST) {
                return List.of();
            }
            texts.add(new Text(parts, false));
            if (value.certain()) {
                return texts;
            }
        }
        return texts;
    }

    /** The value, behind the value that it is added to, behind the one that that was added to, and so on. */
    private static List<Value> partsOf(Value value, NavigableMap<Integer, Value> values) {
        List<Value> parts = new ArrayList<>(List.of(value));
        Value first = value;
        while (first.adds()) {
            Map.Entry<Integer, Value> earlier = values.lowerEntry(first.at());
            if (earlier == null || !earlier.getValue().certain() || parts.size() == MOST_PARTS) {
                return List.of();
            }
            first = earlier.getValue();
            parts.add(first);
        }
        Collections.reverse(parts);
        return first.mentionsItself() ? List.of() : parts;
    }

    /** All that the variable may hold, wherever it is used; none if that is not known. */
    public List<Text> anywhere(String name, BiConsumer<Limit, List<Tokens>> skipped) {
        return reporting(name, anywhere(name), skipped);
    }

    private List<Text> anywhere(String name) {
        Collection<Value> values = values(name).values();
        List<Value> whole = values.stream().filter(value -> !value.adds()).toList();
        if (whole.size() > MOST || whole.stream().anyMatch(Value::mentionsItself)) {
            return List.of();
        }
        boolean added = whole.size() < values.size();
        return whole.stream().map(value -> new Text(List.of(value), added)).toList();
    }

    private NavigableMap<Integer, Value> values(String name) {
        return byName.getOrDefault(name, Collections.emptyNavigableMap());
    }

    /** Returns the texts, after reporting the assignments that they leave out because there are too many. */
    private List<Text> reporting(String name, List<Text> texts, BiConsumer<Limit, List<Tokens>> skipped) {
        List<Tokens> appends = appended.getOrDefault(name, List.of());
        Limit limit = appends.size() >= MOST_PARTS ? Limit.DYNAMIC_APPENDS : Limit.DYNAMIC_ALTERNATIVES;
        if (texts.isEmpty() && values(name).size() > MOST) {
            skipped.accept(limit, assigned.getOrDefault(name, List.of()));
        } else if (appends.size() > MOST - 2 && texts.stream().anyMatch(Text::mayGoOn)) {
            skipped.accept(limit, appends);
        }
        return texts;
    }
}
