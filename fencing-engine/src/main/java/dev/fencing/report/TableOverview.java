package dev.fencing.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table's card on the page: its counts, and a diagram with an arrow from each file that writes it.
 *
 * @param index the card's position, for links
 */
record TableOverview(int index, String name, boolean withoutEpochColumn, List<Count> counts, List<Arrow> arrows) {

    private static final int MAX_ARROWS = 8;
    private static final int ROW_HEIGHT = 26;
    private static final int LABEL_LENGTH = 30;

    record Count(WriteStatus status, int number) {

        boolean zero() {
            return number == 0;
        }
    }

    /** The writes of one file with one status, drawn at height {@code y}. */
    record Arrow(String label, String path, WriteStatus status, int count, int y) {

        int width() {
            return Math.min(7, 2 + (int) Math.log(count));
        }
    }

    /** Lays out a table's writes, which must be sorted with the worst status first. */
    static TableOverview of(int index, String table, boolean withoutEpochColumn, List<WriteGroup> writes) {
        List<Arrow> arrows = new ArrayList<>();
        Map<WriteStatus, List<WriteGroup>> byStatus = writes.stream()
                .collect(Collectors.groupingBy(WriteGroup::status, LinkedHashMap::new, Collectors.toList()));
        int remaining = byStatus.size();
        for (List<WriteGroup> files : byStatus.values()) {
            // Each later status keeps one arrow.
            remaining--;
            int room = MAX_ARROWS - arrows.size() - remaining;
            int named = files.size() <= room ? files.size() : room - 1;
            files.subList(0, named).forEach(file -> add(arrows, label(file.path(), writes), List.of(file)));
            if (named < files.size()) {
                add(
                        arrows,
                        (files.size() - named) + (named == 0 ? " files" : " more files"),
                        files.subList(named, files.size()));
            }
        }
        return new TableOverview(
                index,
                name(table),
                withoutEpochColumn,
                Stream.of(WriteStatus.values())
                        .map(status -> new Count(status, WriteGroup.total(writes, status)))
                        .toList(),
                arrows);
    }

    static String name(String table) {
        return table.equals("*") ? "(table unknown)" : Printable.clean(table);
    }

    boolean written() {
        return !arrows.isEmpty();
    }

    String total() {
        return CountPhrases.of(counts.stream().mapToInt(Count::number).sum(), "write");
    }

    int height() {
        return Math.max(2, arrows.size()) * ROW_HEIGHT;
    }

    int middle() {
        return height() / 2;
    }

    private static void add(List<Arrow> arrows, String label, List<WriteGroup> files) {
        WriteStatus status = files.get(0).status();
        arrows.add(new Arrow(
                label,
                Printable.clean(
                        CountPhrases.list(files.stream().map(WriteGroup::path).toList(), MAX_ARROWS)),
                status,
                WriteGroup.total(files, status),
                arrows.size() * ROW_HEIGHT + ROW_HEIGHT / 2));
    }

    /** Returns the file name, after the last folder that distinguishes it from another writer of that name. */
    private static String label(String path, List<WriteGroup> writes) {
        List<String> parts = List.of(path.split("/", -1));
        String name = parts.get(parts.size() - 1);
        Set<String> shared = writes.stream()
                .map(WriteGroup::path)
                .filter(other -> !other.equals(path) && ("/" + other).endsWith("/" + name))
                .flatMap(other -> Stream.of(other.split("/", -1)))
                .collect(Collectors.toSet());
        String folder = shared.isEmpty()
                ? ""
                : parts.stream().filter(part -> !shared.contains(part)).reduce("", (earlier, later) -> later + ": ");
        return Printable.shortened(folder + name, LABEL_LENGTH);
    }
}
