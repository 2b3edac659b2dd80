package dev.fencing.report;

import dev.fencing.finding.JobStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * One module's part of a build report. It is plain data without source texts, so a large build can keep all of them.
 *
 * @param description what was scanned, or why the module was not checked
 */
public record ModuleReport(
        String name,
        State state,
        String description,
        List<FindingRow> findings,
        List<WriteGroup> writes,
        List<EntryPointRow> entryPoints,
        List<JobStep> steps,
        List<String> tables,
        Set<String> withoutEpochColumn,
        List<String> unread,
        List<String> overrides,
        List<String> notes,
        List<String> stale) {

    /** Whether the check of a module ran to its end. */
    public enum State {
        CHECKED,
        NOT_CHECKED,
        FAILED
    }

    /**
     * Summarises a report.
     *
     * @param paths converts the module's paths to those of the build
     */
    public static ModuleReport of(String name, Report report, UnaryOperator<String> paths) {
        Coverage coverage = report.coverage();
        Map<String, Lines> lines = new HashMap<>();
        Stream<FindingRow> reported = report.findings().stream().map(each -> FindingRow.of(each, paths, lines, false));
        Stream<FindingRow> baselined = report.baselined().stream().map(each -> FindingRow.of(each, paths, lines, true));
        Stream<String> unread = coverage.inputs().stream()
                .filter(input -> input.status() == Coverage.Status.UNREAD)
                .map(input -> paths.apply(input.path()) + ": " + input.reason());
        return new ModuleReport(
                Printable.clean(name),
                State.CHECKED,
                "Scanned " + coverage.scanned() + ".",
                Stream.concat(reported, baselined).toList(),
                WriteGroup.in(report, paths),
                report.entryPoints().stream().map(each -> each.in(paths)).toList(),
                report.steps().stream()
                        .map(each -> each.in(paths.apply(each.path())))
                        .toList(),
                coverage.tables(),
                coverage.withoutEpochColumn(),
                Stream.concat(coverage.opaque().stream(), unread).toList(),
                coverage.overrides().sentences(),
                coverage.notes(),
                // The text of a stored entry may have the value of a setting.
                report.stale().stream()
                        .map(entry -> (entry.path() + ": [" + entry.rule() + "] " + entry.table() + " "
                                        + entry.owner().writer())
                                .strip())
                        .toList());
    }

    /** Describes a module that has no result. */
    public static ModuleReport missing(String name, State state, String reason) {
        return new ModuleReport(
                Printable.clean(name),
                state,
                Printable.clean(reason),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Set.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Accepts an instance of this class from any class loader. Maven uses one for each set of plugin dependencies. */
    public static ModuleReport from(Object instance) {
        return instance instanceof ModuleReport own ? own : new JsonMapper().convertValue(instance, ModuleReport.class);
    }

    boolean checked() {
        return state == State.CHECKED;
    }

    String result() {
        return checked() ? FindingRow.summary(findings) : "not checked";
    }
}
