package dev.fencing.testing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A committed change of one row. A row has only its columns that are not NULL, and is absent before an insert and after
 * a delete.
 */
record Change(Table table, String key, Optional<Map<String, String>> before, Optional<Map<String, String>> after) {

    /** A status or a small count. Messages end up in build logs, so they show no other value. */
    static final Pattern STATUS = Pattern.compile("[A-Z_]{1,24}|[a-z_]{1,24}|([A-Z][a-z]{1,11}){1,2}|-?\\d{1,3}");

    static List<String> tablesOf(List<Change> changes) {
        return changes.stream().map(each -> each.table.name()).distinct().toList();
    }

    boolean isUpdate() {
        return before.isPresent() && after.isPresent();
    }

    boolean isOfSameRow(Change other) {
        return key.equals(other.key) && table.equals(other.table);
    }

    List<String> columns() {
        return Stream.concat(after.stream(), before.stream())
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .filter(column -> !before.map(row -> row.get(column)).equals(after.map(row -> row.get(column))))
                .toList();
    }

    Stream<String> newNumbers() {
        return columns().stream().map(after.orElse(Map.of())::get).filter(each -> each != null && each.matches("\\d+"));
    }

    String describe(boolean isOfJob) {
        String row = table.name() + (isOfJob || key.matches("\\d{1,9}") ? " " + key : "");
        if (after.isEmpty()) {
            return row + " is deleted";
        }
        return row + (isUpdate() ? ": " + values(isOfJob) : " is inserted: " + String.join(", ", columns()));
    }

    /** Names the changed columns, with the values of those that look like the status of a job. */
    String values(boolean isOfJob) {
        if (!isUpdate()) {
            return after.isEmpty() ? "deleted" : "inserted";
        }
        return columns().stream()
                .map(column -> isOfJob ? withStatus(column) : column)
                .collect(Collectors.joining(", "));
    }

    private String withStatus(String column) {
        String old = before.orElseThrow().getOrDefault(column, "");
        String now = after.orElseThrow().getOrDefault(column, "");
        return STATUS.matcher(old).matches() && STATUS.matcher(now).matches()
                ? column + " " + old + " -> " + now
                : column;
    }
}
