package dev.fencing.testing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A committed change of one row. A row has only its columns that are not NULL, and is absent before an insert and after
 * a delete.
 */
record Change(Table table, String key, Optional<Map<String, String>> before, Optional<Map<String, String>> after) {

    private static final int LONGEST_VALUE = 32;
    private static final int MOST_COLUMNS = 6;

    List<String> columns() {
        return Stream.concat(after.stream(), before.stream())
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .filter(column -> !before.map(row -> row.get(column)).equals(after.map(row -> row.get(column))))
                .toList();
    }

    String describe() {
        String values = columns().stream()
                .limit(MOST_COLUMNS)
                .map(column -> column + " " + (before.isPresent() ? shown(before, column) + " -> " : "")
                        + shown(after, column))
                .collect(Collectors.joining(", ", "", columns().size() > MOST_COLUMNS ? ", ..." : ""));
        return table.name()
                + (table.key().isEmpty() ? "" : " " + key)
                + (after.isEmpty() ? " is deleted" : (before.isEmpty() ? " is inserted: " : ": ") + values);
    }

    private static String shown(Optional<Map<String, String>> row, String column) {
        String value = row.map(each -> each.get(column)).orElse("NULL").replaceAll("\\p{Cntrl}", " ");
        return value.length() <= LONGEST_VALUE ? value : value.substring(0, LONGEST_VALUE) + "...";
    }
}
