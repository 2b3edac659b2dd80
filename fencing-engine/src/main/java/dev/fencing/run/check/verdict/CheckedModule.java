package dev.fencing.run.check.verdict;

import dev.fencing.baseline.Baseline;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.report.JoinedFindings;
import dev.fencing.report.Report;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.check.read.InputState;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A judged module with its report, before any baseline is applied.
 *
 * @param moduleFolders the folders of the build's modules
 * @param state what the report was computed from
 * @param uncompiled the Kotlin files without current classes
 */
public record CheckedModule(
        ModuleConfig module,
        Report report,
        Declarations tables,
        List<Path> moduleFolders,
        InputState state,
        List<String> uncompiled) {

    public CheckConfig config() {
        return module.config();
    }

    /** Whether this run reports its findings. */
    public boolean isSelected() {
        return module.checked();
    }

    CheckedModule adding(List<ReportedFinding> findings) {
        return new CheckedModule(module, report.adding(findings), tables, moduleFolders, state, uncompiled);
    }

    /**
     * Returns the findings of some modules as one report. A baseline applies to them together, because an entry may
     * name another place on a path than its finding does.
     */
    public static Report together(List<CheckedModule> all) {
        Set<Finding> seen = new HashSet<>();
        List<ReportedFinding> findings = all.stream()
                .flatMap(each -> each.report().findings().stream())
                // A write that is old in one module's history may be new in another's.
                .sorted(Comparator.comparing(each -> each.finding().faultKind() == FaultKind.OLD_WRITE))
                // Two modules can read the same file, or show the same finding.
                .filter(each -> seen.add(each.finding()))
                .toList();
        return new Report(
                findings, List.of(), List.of(), List.of(), all.get(0).report().coverage());
    }

    /** Returns the module's report, with the findings suppressed that are so in the report of all modules. */
    public Report suppressedAs(Report together) {
        return suppressedAs(together, each -> each);
    }

    /** The same, with a last change to each finding that remains. */
    public Report suppressedAs(Report together, UnaryOperator<ReportedFinding> explained) {
        Set<Finding> suppressed = new HashSet<>();
        together.baselined().forEach(each -> suppressed.add(each.finding()));
        // A baseline may have lowered the severity of a finding, or added to its message.
        Map<Finding, ReportedFinding> changed = new HashMap<>();
        together.findings().stream()
                .filter(each -> each.finding().evidence().paths().isPresent()
                        || each.finding().identity().code().isPresent()
                        || each.finding().evidence().indirection().isPresent())
                .forEach(each -> changed.put(each.fingerprint().finding(), each));
        List<ReportedFinding> open = report.shown().stream()
                .filter(each -> !suppressed.contains(each.finding()))
                .map(each -> changed.getOrDefault(each.finding(), each))
                .map(explained)
                .toList();
        return new Report(
                JoinedFindings.of(open, together.findings()),
                report.shown().stream()
                        .filter(each -> suppressed.contains(each.finding()))
                        .toList(),
                List.of(),
                report.sites(),
                report.coverage(),
                report.entryPoints(),
                report.steps(),
                Baseline.empty());
    }

    /** Without their classes, the strings of correct Kotlin code have findings, which no baseline should accept. */
    public void requireCompiled() {
        for (ReportedFinding each : report.findings()) {
            String path = each.finding().path();
            if (each.rule() == Rule.UnreadInput
                    && uncompiled.contains(path)
                    && !config().project().classes().isEmpty()) {
                throw new ConfigurationException(
                        frontEnd -> path + " has no current classes. " + KotlinFiles.howToCompile(frontEnd)
                                + " If the build does not compile it, exclude it. Nothing was written.");
            }
        }
    }

    /** Returns the entries that this run has checked, given the report of all modules with their baseline applied. */
    BaselineScope scope(Report together) {
        return new BaselineScope(module, suppressedAs(together), moduleFolders);
    }
}
