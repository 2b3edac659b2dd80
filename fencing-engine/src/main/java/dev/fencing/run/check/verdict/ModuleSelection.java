package dev.fencing.run.check.verdict;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.report.Coverage;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which findings of the whole build a part of it reports: its own, and those whose paths lead through it. A
 * change in a selected module can cause a finding at a job that is not selected, and must not pass for that.
 */
public final class ModuleSelection {

    private ModuleSelection() {}

    /** Gives each finding of another module to the first selected one that it concerns. */
    public static List<CheckedModule> handOver(List<CheckedModule> all) {
        Set<ReportedFinding> given = new HashSet<>();
        List<CheckedModule> others =
                all.stream().filter(each -> !each.isSelected()).toList();
        return others.isEmpty()
                ? all
                : all.stream()
                        .map(module -> module.isSelected()
                                ? module.adding(concerning(module, others)
                                        .filter(given::add)
                                        .toList())
                                : module)
                        .toList();
    }

    private static Stream<ReportedFinding> concerning(CheckedModule selected, List<CheckedModule> others) {
        Set<String> files = selected.report().coverage().inputs().stream()
                .map(Coverage.Input::path)
                .collect(Collectors.toSet());
        return others.stream()
                .filter(other -> other.config().root().equals(selected.config().root()))
                .flatMap(other -> other.report().findings().stream()
                        .filter(each -> files(each.finding(), other.module(), selected.module())
                                .anyMatch(files::contains)));
    }

    /** Returns the files for which a selected module must report the finding of another. */
    private static Stream<String> files(Finding finding, ModuleConfig other, ModuleConfig selected) {
        Stream<String> onPaths = Stream.concat(
                finding.evidence().paths().stream()
                        .flatMap(each -> Stream.concat(
                                each.entries().stream().map(CallPaths.Entry::calls),
                                each.writes().stream().map(CallPaths.Write::calls)))
                        .flatMap(ModuleSelection::files),
                finding.identity().code().stream().flatMap(code -> code.calledJobs().stream()));
        if (other.role() == Role.LEFT_OUT) {
            List<CallPaths.Entry> jobs =
                    finding.identity().code().flatMap(CodeSummary::jobs).orElse(List.of());
            return Stream.concat(onPaths, jobs.stream().flatMap(job -> files(job.calls())));
        }
        // A dependency has had its turn, or is checked by another standard. A later module reports for itself.
        return selected.uses().contains(other.name()) ? onPaths : Stream.empty();
    }

    private static Stream<String> files(List<CallPaths.Place> calls) {
        return calls.stream().map(call -> call.at().path());
    }
}
