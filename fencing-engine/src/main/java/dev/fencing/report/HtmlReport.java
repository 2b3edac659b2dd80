package dev.fencing.report;

import dev.fencing.finding.JobStep;
import dev.fencing.finding.Severity;
import io.jstach.jstache.JStache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the HTML page: an overview per table, findings by file, unread inputs, entry points and the list of writes.
 * The page is self-contained, readable without scripts and limited in size. Counts always include the rows that it
 * leaves out.
 */
public final class HtmlReport {

    private static final int MAX_FINDINGS = 1_000;
    private static final int MAX_FINDINGS_PER_FILE = 50;
    private static final int MAX_WRITES = 3_000;
    private static final int MAX_ENTRY_POINTS = 1_000;
    private static final int MAX_ITEMS = 500;

    private HtmlReport() {}

    public static String of(Report report, String title) {
        return of(BuildReport.of(report, title));
    }

    public static String of(BuildReport report) {
        return PageRenderer.of().execute(page(report));
    }

    /** {@code tone} is the CSS class of the headline. */
    @JStache(path = "dev/fencing/report/page.mustache")
    record Page(
            String title,
            String headline,
            String tone,
            List<ModuleReport> modules,
            List<TableOverview> tables,
            List<StatePicture> pictures,
            List<FileFindings> files,
            Optional<String> omitted,
            List<Section> sections,
            List<TableEntries> entries,
            List<TableWrites> writes,
            List<RulePage> rules,
            boolean overridden) {

        boolean multiModule() {
            return modules.size() > 1;
        }

        boolean hasEntries() {
            return !entries.isEmpty();
        }

        boolean clean() {
            return files.isEmpty();
        }

        List<WriteStatus> statuses() {
            return List.of(WriteStatus.values());
        }
    }

    record FileFindings(String name, String summary, boolean open, List<FindingRow> rows, Optional<String> omitted) {}

    record TableWrites(TableOverview table, List<WriteRow> rows, Optional<String> omitted) {}

    record TableEntries(String table, String total, List<EntryPointRow> rows, Optional<String> omitted) {}

    record WriteRow(WriteStatus status, String path, WriteGroup.Example write) {}

    record Section(String id, String heading, List<String> items, Optional<String> omitted) {

        boolean empty() {
            return items.isEmpty();
        }
    }

    record RulePage(String rule, String text) {}

    private static Page page(BuildReport report) {
        List<FindingRow> findings = report.findings();
        List<FindingRow> shown = FindingRow.mostUrgent(findings, MAX_FINDINGS, MAX_FINDINGS_PER_FILE);
        List<TableWrites> writes = writes(report);
        String tone = findings.stream()
                .filter(row -> !row.baselined())
                .min(FindingRow.BY_URGENCY)
                .map(FindingRow::label)
                .orElse(report.unchecked().isEmpty() ? "fenced" : "warning");
        return new Page(
                Printable.clean(report.title()),
                report.summary(),
                tone,
                report.modules(),
                writes.stream().map(TableWrites::table).toList(),
                pictures(report, shown, writes),
                files(findings, shown),
                omitted(findings.size(), shown.size(), "finding"),
                sections(report),
                entries(report),
                writes,
                shown.stream()
                        .map(FindingRow::rule)
                        .distinct()
                        .sorted()
                        .map(rule -> new RulePage(rule.id(), HelpPage.of(rule)))
                        .toList(),
                !report.overrides().isEmpty());
    }

    private static List<StatePicture> pictures(BuildReport report, List<FindingRow> shown, List<TableWrites> writes) {
        Map<String, List<FindingRow>> byFile =
                report.findings().stream().collect(Collectors.groupingBy(FindingRow::path));
        Map<String, List<StatePicture.Item>> byTable = new TreeMap<>();
        Map<String, FindingRow> byRelatedPlace = new HashMap<>();
        shown.forEach(row ->
                row.related().forEach(place -> byRelatedPlace.putIfAbsent(place.path() + ":" + place.line(), row)));
        report.all(ModuleReport::steps).forEach(step -> {
            Optional<FindingRow> fault = byFile.getOrDefault(step.path(), List.of()).stream()
                    .filter(row -> isAt(row, step))
                    .min(FindingRow.BY_URGENCY);
            Optional<FindingRow> related = Optional.ofNullable(byRelatedPlace.get(step.path() + ":" + step.line()));
            String ofTable = writes.stream()
                    .map(TableWrites::table)
                    .filter(each -> each.written() && each.name().equals(TableOverview.name(step.table())))
                    .map(each -> "table-" + each.index())
                    .findFirst()
                    .orElse("tables");
            byTable.computeIfAbsent(step.table(), key -> new ArrayList<>())
                    .add(new StatePicture.Item(
                            step,
                            fault.map(row -> row.severity() == Severity.ERROR ? "violating" : "unverified")
                                    .orElse(related.isPresent() ? "unverified" : "muted"),
                            fault.filter(shown::contains)
                                    .or(() -> related)
                                    .map(FindingRow::anchor)
                                    .orElse(ofTable)));
        });
        return byTable.entrySet().stream()
                .map(each -> StatePicture.of(TableOverview.name(each.getKey()), each.getValue()))
                .toList();
    }

    private static boolean isAt(FindingRow finding, JobStep step) {
        return finding.path().equals(step.path())
                && finding.table().equals(step.table())
                && finding.line() <= step.line()
                && step.line() <= finding.endLine();
    }

    private static List<FileFindings> files(List<FindingRow> findings, List<FindingRow> shown) {
        Map<String, List<FindingRow>> all = findings.stream().collect(Collectors.groupingBy(FindingRow::path));
        List<FileFindings> files = new ArrayList<>();
        shown.stream()
                .sorted(FindingRow.BY_URGENCY)
                .collect(Collectors.groupingBy(FindingRow::path, LinkedHashMap::new, Collectors.toList()))
                .forEach((path, rows) -> {
                    List<FindingRow> inFile = all.getOrDefault(path, rows);
                    files.add(new FileFindings(
                            Printable.clean(path),
                            FindingRow.summary(inFile),
                            !rows.get(0).baselined() && rows.size() <= 10,
                            rows,
                            omitted(inFile.size(), rows.size(), "finding")));
                });
        return files;
    }

    private static List<TableEntries> entries(BuildReport report) {
        Map<String, List<EntryPointRow>> byTable =
                EntryPointRow.worstFirst(report.all(ModuleReport::entryPoints)).stream()
                        .collect(Collectors.groupingBy(EntryPointRow::table, LinkedHashMap::new, Collectors.toList()));
        int perTable = MAX_ENTRY_POINTS / Math.max(1, byTable.size());
        return byTable.entrySet().stream()
                .map(each -> new TableEntries(
                        TableOverview.name(each.getKey()),
                        CountPhrases.of(each.getValue().size(), "entry point"),
                        each.getValue().stream().limit(perTable).toList(),
                        omitted(each.getValue().size(), perTable, "entry point")))
                .toList();
    }

    /** Lists the tables with the worst writes first, and those without writes last. */
    private static List<TableWrites> writes(BuildReport report) {
        Map<String, List<WriteGroup>> byTable = report.writes().stream()
                .collect(Collectors.groupingBy(WriteGroup::table, LinkedHashMap::new, Collectors.toList()));
        int perTable = MAX_WRITES / Math.max(1, byTable.size());
        report.all(ModuleReport::tables).sorted().forEachOrdered(table -> byTable.putIfAbsent(table, List.of()));
        Set<String> withoutEpochColumn = report.withoutEpochColumn();
        List<TableWrites> tables = new ArrayList<>();
        byTable.forEach((table, groups) -> {
            List<WriteRow> rows = groups.stream()
                    .flatMap(group -> group.examples().stream()
                            .map(each -> new WriteRow(group.status(), Printable.clean(group.path()), each)))
                    .limit(perTable)
                    .toList();
            tables.add(new TableWrites(
                    TableOverview.of(tables.size(), table, withoutEpochColumn.contains(table), groups),
                    rows,
                    omitted(groups.stream().mapToInt(WriteGroup::count).sum(), rows.size(), "write")));
        });
        return tables;
    }

    private static List<Section> sections(BuildReport report) {
        return Stream.of(
                        section("unread", "Unread inputs", report.all(ModuleReport::unread)),
                        section("overrides", "Excludes and changed severities", report.overrides().stream()),
                        section("notes", "Configuration warnings", report.all(ModuleReport::notes)),
                        section("stale", "Baseline entries to prune", report.all(ModuleReport::stale)))
                .filter(section -> section.id().equals("unread") || !section.empty())
                .toList();
    }

    private static Section section(String id, String heading, Stream<String> items) {
        List<String> all = items.distinct().toList();
        return new Section(
                id,
                heading,
                all.stream()
                        .limit(MAX_ITEMS)
                        .map(item -> Printable.shortened(item, 2_000))
                        .toList(),
                omitted(all.size(), MAX_ITEMS, "item"));
    }

    private static Optional<String> omitted(int total, int shown, String noun) {
        return total <= shown
                ? Optional.empty()
                : Optional.of("Showing " + shown + " of " + CountPhrases.of(total, noun) + ".");
    }
}
