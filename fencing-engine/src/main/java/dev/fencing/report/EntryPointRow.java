package dev.fencing.report;

import dev.fencing.finding.ReportedEntryPoint;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A method from which a table is written, as a row of the report. */
public record EntryPointRow(
        String table, String name, String kind, ReportedEntryPoint.Status status, String path, int line) {

    private record Key(String table, String path, int line, String kind) {}

    static EntryPointRow of(ReportedEntryPoint entry, Lines lines) {
        return new EntryPointRow(
                entry.table(),
                Printable.clean(entry.name()),
                entry.kind(),
                entry.status(),
                entry.path(),
                lines.line(entry.start()));
    }

    /** Sorts rows with the worst first. A method whose paths have several results is listed with its worst. */
    static List<EntryPointRow> worstFirst(Stream<EntryPointRow> rows) {
        Set<Key> listed = new HashSet<>();
        return rows.sorted(Comparator.comparing(EntryPointRow::status)
                        .thenComparing(EntryPointRow::name)
                        .thenComparing(EntryPointRow::path)
                        .thenComparingInt(EntryPointRow::line))
                .filter(row -> listed.add(new Key(row.table(), row.path(), row.line(), row.kind())))
                .toList();
    }

    EntryPointRow in(UnaryOperator<String> paths) {
        return new EntryPointRow(table, name, kind, status, Printable.clean(paths.apply(path)), line);
    }

    String label() {
        return switch (status) {
            case UNFENCED -> "unfenced";
            case UNKNOWN -> "unknown";
            case ALLOWED -> "allowed";
            case NOT_A_JOB -> "not a job";
            case FENCED -> "fenced";
        };
    }

    /** Returns the CSS class of the label. */
    String tone() {
        return switch (status) {
            case UNFENCED -> "violating";
            case UNKNOWN -> "unverified";
            case ALLOWED, NOT_A_JOB -> "allowed";
            case FENCED -> "fenced";
        };
    }
}
