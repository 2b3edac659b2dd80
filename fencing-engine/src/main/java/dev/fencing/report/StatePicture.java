package dev.fencing.report;

import dev.fencing.finding.JobStep;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a job table: a column for each state, and a row for each statement, with an arrow from the states in which it
 * finds a job to those in which it leaves it. No two arrows cross, however many there are.
 */
record StatePicture(String table, int width, List<State> states, List<Row> rows, int hidden) {
    private static final int MAX_ROWS = 40;
    private static final List<String> WORST_FIRST = List.of("violating", "unverified", "muted");
    private static final int CHARACTER = 8;

    /** A statement to draw. {@code tone} is its CSS class, and {@code anchor} the id of the element with its code. */
    record Item(JobStep step, String tone, String anchor) {
        String name() {
            return Printable.clean(
                    step.method().isEmpty()
                            ? step.path().substring(step.path().lastIndexOf('/') + 1) + ":" + step.line()
                            : step.method());
        }

        String mark() {
            return switch (tone) {
                case "violating" -> "✗";
                case "unverified" -> "?";
                default -> "";
            };
        }
    }

    record State(String name, int left, int size) {
        int x() {
            return left + size / 2;
        }
    }

    /** {@code line} and {@code heads} are SVG paths. */
    record Row(Item item, List<Integer> starts, String line, String heads) {}

    static StatePicture of(String table, List<Item> statements) {
        List<Item> all = merged(statements);
        Set<Item> kept = all.stream()
                .sorted(Comparator.comparing((Item each) -> each.mark().isEmpty()))
                .limit(MAX_ROWS)
                .collect(Collectors.toSet());
        List<Item> items = all.stream().filter(kept::contains).distinct().toList();
        Map<String, State> states = new LinkedHashMap<>();
        int left = 2;
        for (String name : items.stream()
                .flatMap(each -> Stream.concat(
                        each.step().from().stream()
                                .filter(state -> !each.step().to().contains(state)),
                        each.step().to().stream()))
                .distinct()
                .toList()) {
            String label = Printable.shortened(name, 24);
            State state = new State(label, left, Math.max(70, CHARACTER * label.length() + 12));
            states.put(name, state);
            left += state.size() + 14;
        }
        return new StatePicture(
                table,
                left,
                List.copyOf(states.values()),
                items.stream().map(each -> row(each, states)).toList(),
                Math.max(0, all.size() - MAX_ROWS));
    }

    boolean hasHidden() {
        return hidden > 0;
    }

    /**
     * The assignments to an entity, and the paths through them, are many statements for the analysis and one for the
     * reader.
     */
    private static List<Item> merged(List<Item> all) {
        record Method(String path, String name, JobStep.Actor actor) {}
        Map<Method, List<Item>> byMethod = all.stream()
                .sorted(Comparator.comparing(each -> each.step().actor()))
                .collect(Collectors.groupingBy(
                        each -> new Method(
                                each.step().path(), each.name(), each.step().actor()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byMethod.values().stream().flatMap(StatePicture::ofMethod).toList();
    }

    /**
     * Sound outcomes share a row, but not with a faulty one. Its claim check needs none beside the change that it
     * guards.
     */
    private static Stream<Item> ofMethod(List<Item> items) {
        boolean moves = items.stream().anyMatch(each -> !each.step().to().isEmpty());
        Map<List<String>, Item> byOutcome = new LinkedHashMap<>();
        for (Item each : items) {
            if (!moves || !each.step().to().isEmpty() || !each.mark().isEmpty()) {
                byOutcome.merge(
                        each.step().actor() == JobStep.Actor.CLAIM
                                ? List.of()
                                : each.step().to(),
                        each,
                        StatePicture::joined);
            }
        }
        record Start(List<String> from, String anchor) {}
        Map<Start, Item> byStart = new LinkedHashMap<>();
        byOutcome
                .values()
                .forEach(each ->
                        byStart.merge(new Start(each.step().from(), each.anchor()), each, StatePicture::joined));
        return byStart.values().stream();
    }

    private static Item joined(Item one, Item other) {
        Item worse = WORST_FIRST.indexOf(other.tone()) < WORST_FIRST.indexOf(one.tone()) ? other : one;
        JobStep step = worse.step();
        return new Item(
                new JobStep(
                        step.table(),
                        step.path(),
                        step.line(),
                        step.method(),
                        step.actor(),
                        union(one.step().from(), other.step().from()),
                        union(one.step().to(), other.step().to())),
                worse.tone(),
                worse.anchor());
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    private static Row row(Item item, Map<String, State> states) {
        List<Integer> from = positions(item.step().from(), states);
        List<Integer> to =
                item.step().to().isEmpty() ? from : positions(item.step().to(), states);
        StringBuilder line = new StringBuilder();
        StringBuilder heads = new StringBuilder();
        for (int end : to) {
            for (int start : item.step().to().isEmpty() ? List.of(end) : from) {
                line.append("M" + start + (start == end ? " 0 c30 -20 30 20 0 0" : " 0 H" + end));
                if (start != end) {
                    heads.append("M" + end + " 0 l" + (start < end ? -11 : 11) + " -5 v10z");
                }
            }
        }
        return new Row(item, from, line.toString(), heads.toString());
    }

    private static List<Integer> positions(List<String> names, Map<String, State> states) {
        return states.entrySet().stream()
                .filter(each -> names.contains(each.getKey()))
                .map(each -> each.getValue().x())
                .toList();
    }
}
