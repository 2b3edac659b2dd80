package dev.fencing.run.check.find;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.JobStep;
import dev.fencing.finding.Rule;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.report.Lines;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.context.ProtocolSteps;
import dev.fencing.sqlrules.survey.DeclaredSteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects the statements that the report draws for a claim table. */
record DrawnSteps(ProtocolCollector protocols, ProtocolView view, Map<LoadedModule, CheckResult> found) {

    DeclaredSteps of(ClaimTable table) {
        List<JobStep> steps = new ArrayList<>(ProtocolSteps.of(protocols, table));
        Map<String, Lines> lines = new HashMap<>();
        found.forEach((module, own) -> own.findings().stream()
                .filter(each -> each.rule() == Rule.UnfencedAcknowledgement || each.rule() == Rule.UnfencedClaim)
                .filter(each -> each.table().orElse("").equals(table.name().toString()))
                .forEach(each -> {
                    String text = module.inputs().texts().get(each.path());
                    if (text != null) {
                        addFault(table, each, lines.computeIfAbsent(each.path(), path -> Lines.of(text)), steps);
                    }
                }));
        Map<JobStep, String> methods = new HashMap<>();
        for (JobStep step : steps) {
            found.keySet().stream()
                    .flatMap(module -> module.inputs().statements().stream())
                    .filter(each -> each.path().equals(step.path()) && line(each) <= step.line())
                    .max(Comparator.comparingInt(this::line))
                    .ifPresent(each -> methods.put(step, each.method()));
        }
        return new DeclaredSteps(table, steps, methods, view::line);
    }

    /** A faulty write that is no move of the protocol, such as a saved entity, may find a job in any state. */
    private static void addFault(ClaimTable table, Finding fault, Lines lines, List<JobStep> steps) {
        int first = lines.line(fault.start());
        int last = lines.line(fault.end());
        Predicate<JobStep> isAtFault =
                step -> step.path().equals(fault.path()) && first <= step.line() && step.line() <= last;
        if (steps.stream().noneMatch(isAtFault)) {
            steps.add(new JobStep(
                    table.name().toString(),
                    fault.path(),
                    first,
                    "",
                    JobStep.Actor.OTHER,
                    List.of(JobStep.ANY),
                    List.of()));
        }
        if (fault.rule() == Rule.UnfencedClaim) {
            steps.replaceAll(step -> isAtFault.test(step)
                            && !step.to().isEmpty()
                            && table.claimedStatuses().containsAll(step.to())
                    ? step.by("", JobStep.Actor.CLAIM)
                    : step);
        }
    }

    private int line(MapperStatement statement) {
        return view.line(statement.path(), statement.text().sourceOffset(0));
    }
}
