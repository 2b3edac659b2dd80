package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.histories.MigrationCheck;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.report.Report;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.check.BuildRun;
import dev.fencing.run.check.find.IndirectCheck;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.migration.TargetChoice.Loaded;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sqlrules.check.SqlRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the code that new guards will refuse, also where its statements do not name a guarded table. */
final class NewlyRefusedCode {

    private NewlyRefusedCode() {}

    /** Returns the steps for the user. There are none if all such code is in a fenced job or a non-job writer. */
    static List<String> in(List<ModuleConfig> build, List<Loaded> checked, boolean enforces) {
        List<LoadedModule> all = checked.stream().map(Loaded::module).toList();
        // The whole check takes time, and few schemas need it while the guards observe.
        if (!enforces && checked.stream().noneMatch(module -> hasParents(module, all))) {
            return List.of();
        }
        BuildRun run = BuildRun.of(build, line -> {});
        Set<String> unguarded = checked.stream()
                .flatMap(module -> module.declared().stream())
                .filter(GuardedTable::requestsMayWrite)
                .map(table -> table.name().toString())
                .collect(Collectors.toSet());
        List<ReportedFinding> findings = build.stream()
                .map(ModuleConfig::name)
                .filter(run::hasReport)
                .map(run::report)
                .flatMap(NewlyRefusedCode::findings)
                .filter(each -> !unguarded.contains(each.finding().table().orElse("")))
                .toList();
        List<String> lines = findings.stream()
                .flatMap(each -> describe(each).stream())
                .distinct()
                .toList();
        Stream<String> refused = findings.stream()
                .map(ReportedFinding::finding)
                .filter(each -> enforces
                        && each.rule() == Rule.RefusedWrite
                        && each.path().matches(".*\\.(?:java|kt)"))
                .map(each -> each.message() + "\n" + each.remedy().orElse(""));
        return Stream.concat(
                        refused,
                        lines.isEmpty()
                                ? Stream.empty()
                                : Stream.of(
                                        "This code writes a guarded table through a foreign key or a trigger, so enforcing guards can"
                                                + " refuse it. Annotate it as the check says:\n"
                                                + String.join("\n", lines)))
                .toList();
    }

    private static boolean hasParents(Loaded module, List<LoadedModule> all) {
        SqlRules checker = new SqlRules(module.declarations());
        Schema schema = new MigrationCheck(module.inputs(), checker).schema();
        return !IndirectCheck.of(all, module.declarations(), checker, schema).isEmpty();
    }

    private static Stream<ReportedFinding> findings(Report report) {
        return Stream.concat(report.findings().stream(), report.baselined().stream());
    }

    private static Optional<String> describe(ReportedFinding reported) {
        Optional<CallPaths> paths = reported.finding().evidence().paths();
        String entryPoints = paths.stream()
                .flatMap(each -> each.entries().stream())
                .map(entry -> " " + entry.first().member())
                .distinct()
                .collect(Collectors.joining(","));
        return paths.map(each -> each.writes().stream().flatMap(write -> write.indirection().stream()))
                .orElseGet(() -> reported.finding().evidence().indirection().stream())
                .filter(how ->
                        how instanceof Indirection.IndirectWrite && !how.links().isEmpty())
                .map(Indirection::explanation)
                .findFirst()
                .map(how -> reported.place() + entryPoints + ": " + how);
    }
}
