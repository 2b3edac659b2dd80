package dev.fencing.report;

import dev.fencing.rule.JobStep;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a job table: a column for each state, and a row for each statement, with an arrow from the states in which it
 * finds a job to those in which it leaves it. No two arrows cross, however many there are.
 */
record StatePicture(String table, int width, int height, List<State> states, List<Row> rows, int hidden) {
    private static final int MAX_ROWS = 40;
    private static final int LABELS = 440;
    private static final int HEAD = 40;
    private static final int ROW = 26;
    private static final int CHARACTER = 8;

    /** A statement to draw. {@code tone} is its CSS class, and {@code anchor} the id of the element with its code. */
    record Item(JobStep step, String name, String tone, String anchor) {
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
    record Row(Item item, int y, List<Integer> starts, String line, String heads) {
        String label() {
            return Printable.shortened(item.name(), 46);
        }
    }

    static StatePicture of(String table, List<Item> all) {
        Set<Item> kept = all.stream()
                .sorted(Comparator.comparing((Item each) -> each.mark().isEmpty()))
                .limit(MAX_ROWS)
                .collect(Collectors.toSet());
        List<Item> items = all.stream().filter(kept::contains).distinct().toList();
        Map<String, State> states = new LinkedHashMap<>();
        int left = LABELS;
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
                HEAD + ROW * items.size(),
                List.copyOf(states.values()),
                IntStream.range(0, items.size())
                        .mapToObj(i -> row(items.get(i), HEAD + ROW * i + ROW / 2, states))
                        .toList(),
                Math.max(0, all.size() - MAX_ROWS));
    }

    boolean hasHidden() {
        return hidden > 0;
    }

    private static Row row(Item item, int y, Map<String, State> states) {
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
        return new Row(item, y, from, line.toString(), heads.toString());
    }

    private static List<Integer> positions(List<String> names, Map<String, State> states) {
        return states.entrySet().stream()
                .filter(each -> names.contains(each.getKey()))
                .map(each -> each.getValue().x())
                .toList();
    }
}
