package dev.fencing.java.values;

import dev.fencing.finding.Provenance;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse.Bound;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The values bound to the positions of a statement, counted from 1. A position covers every value ever bound to it. */
public final class PositionalBindings {

    private record Run(int first, Value.Sequence values, Span at) {}

    private record Unplaced(int lowest, Bound value) {}

    private final Map<Integer, Bound> exact = new HashMap<>();
    private final Map<Integer, Bound> computed = new HashMap<>();
    private final TreeMap<Integer, Bound> afterList = new TreeMap<>();
    private final List<Run> runs = new ArrayList<>();
    private final Set<Unplaced> unplaced = new LinkedHashSet<>();
    private Optional<Variable> counted = Optional.empty();
    private int firstCounted;

    public void set(int position, Bound value) {
        exact.merge(position, value, Bound::or);
    }

    /** Binds at an index that was computed on one path, and may be higher on others. */
    public void setComputed(int position, Bound value) {
        computed.merge(position, value, Bound::or);
    }

    /** Binds at an unknown position of at least {@code lowest}. */
    public void setAnywhere(int lowest, Bound value) {
        unplaced.add(new Unplaced(lowest, value));
    }

    /** Binds at {@code list.size() + offset}. The highest such offset is the last parameter. */
    public void setAfterList(int offset, Bound value) {
        afterList.merge(offset, value, Bound::or);
    }

    public void add(Bound value) {
        if (runs.isEmpty()) {
            set(exact.size() + 1, value);
        } else {
            addAll(new Value.Row(List.of(new Value.Plain(value.source()))), value.at());
        }
    }

    public void addAll(Value list, Span at) {
        Value all = runs.isEmpty()
                ? list
                : Sequences.concat(runs.remove(runs.size() - 1).values(), list);
        setFrom(exact.size() + 1, all, at);
    }

    public void setFrom(int first, Value list, Span at) {
        runs.add(new Run(first, Sequences.of(list), at));
    }

    /** Binds at {@code index++}: such values are consecutive, even where paths disagree on the index. */
    public void setNext(Optional<Integer> position, Bound value, Memory memory) {
        if (counted.isEmpty()) {
            firstCounted = position.orElse(1);
            counted = Optional.of(memory.preexisting(
                    "", position.isPresent() ? new Value.Row(List.of()) : Value.unknown(), value.at()));
        }
        Variable sequence = counted.get();
        Value before = position.equals(Optional.of(firstCounted)) ? new Value.Row(List.of()) : sequence.value();
        sequence.set(Sequences.concat(before, new Value.Row(List.of(new Value.Plain(value.source())))));
        position.ifPresentOrElse(known -> setComputed(known, value), () -> setAnywhere(firstCounted, value));
    }

    /** Takes the consecutive values as they are when the statement is executed or batched. */
    void complete() {
        counted.filter(sequence -> !unplaced.isEmpty() && sequence.value() instanceof Value.Sequence)
                .ifPresent(sequence -> setFrom(firstCounted, sequence.value(), sequence.declared()));
    }

    Optional<Bound> get(int position, BindParameters placeholders) {
        int parameters = placeholders.count();
        boolean fromStart = position <= placeholders.beforeGaps();
        boolean fromEnd = parameters - position < placeholders.afterGaps();
        Bound trailing =
                afterList.isEmpty() || !fromEnd ? null : afterList.get(afterList.lastKey() - (parameters - position));
        if (trailing != null && !exact.containsKey(position)) {
            return Optional.of(trailing);
        }
        Optional<Bound> fromRuns = runs.stream()
                .filter(run -> run.first() <= position)
                .map(run -> new Bound(
                        Sequences.get(
                                new Value.Sequence(
                                        fromStart ? run.values().front() : List.of(),
                                        fromEnd ? run.values().back() : List.of(),
                                        run.values().any(),
                                        List.of()),
                                position - run.first(),
                                parameters + 1 - run.first()),
                        run.at()))
                .reduce(Bound::or);
        Optional<Bound> known = Optional.ofNullable(exact.get(position))
                .map(value -> fromStart || (runs.isEmpty() && unplaced.isEmpty() && exact.size() <= parameters)
                        ? value
                        : value.unproved());
        if (fromRuns.isPresent()) {
            return known.map(fromRuns.get()::or).or(() -> fromRuns);
        }
        List<Bound> possible = unplaced.stream()
                .filter(each -> each.lowest() <= position)
                .map(Unplaced::value)
                .toList();
        Stream<Bound> certain =
                Stream.concat(known.stream(), Stream.ofNullable(computed.get(position))).reduce(Bound::or).stream();
        return known.filter(each -> each.source() instanceof Provenance.Other)
                .map(each -> possible.isEmpty() && !computed.containsKey(position) ? each : each.inexact())
                .or(() -> Stream.concat(certain, possible.stream()).reduce(Bound::blur));
    }
}
