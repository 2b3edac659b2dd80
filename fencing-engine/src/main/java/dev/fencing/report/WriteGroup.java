package dev.fencing.report;

import dev.fencing.finding.WriteSite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The writes from one file to one table that have the same status.
 *
 * @param examples the first few, because a dump can have millions
 */
record WriteGroup(String table, String path, WriteStatus status, int count, List<Example> examples) {

    private static final int MAX_EXAMPLES = 50;

    record Example(int line, String kind, String excerpt, String note) {}

    static List<WriteGroup> in(Report report, UnaryOperator<String> paths) {
        record Key(String table, String path, WriteStatus status) {}
        WriteVerdicts verdicts = new WriteVerdicts(report);
        List<WriteGroup> groups = new ArrayList<>();
        report.sites().stream()
                .collect(Collectors.groupingBy(
                        each -> new Key(
                                each.site().table(),
                                each.site().path(),
                                verdicts.of(each.site()).status()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((key, sites) -> groups.add(new WriteGroup(
                        key.table(),
                        paths.apply(key.path()),
                        key.status(),
                        sites.size(),
                        sites.stream()
                                .limit(MAX_EXAMPLES)
                                .map(each -> example(each, verdicts))
                                .toList())));
        return groups;
    }

    private static Example example(ReportedSite reported, WriteVerdicts verdicts) {
        WriteSite site = reported.site();
        return new Example(
                reported.lines().line(site.start()),
                Printable.clean(site.kind()),
                Excerpt.of(site.path(), reported.lines(), site.start()),
                Printable.shortened(verdicts.of(site).note(), 500));
    }

    /** Returns this group as it counts when another module's schema lacks the table's epoch column. */
    WriteGroup withoutEpochColumn() {
        return status != WriteStatus.FENCED
                ? this
                : new WriteGroup(
                        table,
                        path,
                        WriteStatus.UNVERIFIED,
                        count,
                        examples.stream()
                                .map(each -> new Example(
                                        each.line(), each.kind(), each.excerpt(), WriteVerdicts.NO_EPOCH_COLUMN))
                                .toList());
    }

    static int total(List<WriteGroup> groups, WriteStatus status) {
        return groups.stream()
                .filter(group -> group.status() == status)
                .mapToInt(WriteGroup::count)
                .sum();
    }
}
