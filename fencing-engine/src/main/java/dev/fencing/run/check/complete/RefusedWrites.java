package dev.fencing.run.check.complete;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.check.GuardRefusal;
import dev.fencing.database.guards.check.GuardedRuns;
import dev.fencing.database.guards.check.GuardedSession;
import dev.fencing.database.migrations.PlainScriptTarget;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.flyway.FlywayLayout;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.result.ResultFilters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The writes in migrations, scripts and seed data that the checks accept and the guards refuse. A build's empty
 * database does not show them, because a row trigger fires only for a row.
 *
 * @param texts the text of every input, and of the test resources that have findings
 * @param ofErrors the refused writes that are errors already, by their path and start
 */
public record RefusedWrites(
        CheckResult result,
        Map<String, String> texts,
        Map<String, NavigableMap<Integer, List<GuardRefusal>>> ofErrors) {

    /**
     * Matches the scripts that run without being asked for: Flyway's callbacks, and seed data of Boot and Hibernate.
     */
    private static final Pattern AT_STARTUP =
            Pattern.compile("(?:.*/)?(?:(?:before|after)[A-Z][^/]*|(?:data|import)(?:-\\w+)?\\.sql)");

    /** Matches the scripts that set a database up, and so run before a plain script of guards. */
    private static final Pattern SET_UP = Pattern.compile("(?i).*\\b(?:schema|data|import|init|seed)[^/]*");

    /**
     * Finds the writes that the guards in the migrations refuse. A write that is an error already gets no second
     * finding.
     *
     * @param others the other modules that use the database; their guards apply to a module that installs none
     */
    static RefusedWrites in(
            CheckConfig config, Inputs inputs, List<Inputs> others, Declarations declarations, CheckResult checked) {
        boolean hasOwn = hasGuards(inputs);
        List<Inputs> installing = hasOwn || inputs.scripts().isEmpty()
                ? List.of()
                : others.stream().filter(RefusedWrites::hasGuards).toList();
        if (!hasOwn && installing.isEmpty()) {
            return new RefusedWrites(CheckResult.empty(), inputs.texts(), Map.of());
        }
        Map<String, TreeSet<Integer>> violations = checked.sites().stream()
                .filter(site -> site.status() == WriteSite.Status.VIOLATING)
                .collect(Collectors.groupingBy(
                        WriteSite::path, Collectors.mapping(WriteSite::start, Collectors.toCollection(TreeSet::new))));
        List<WriteSite> allowedInJava = checked.sites().stream()
                .filter(site ->
                        site.status() == WriteSite.Status.ALLOWED && site.path().endsWith(".java"))
                .toList();
        List<GuardRefusal> refused = new ArrayList<>(
                installed(inputs, new GuardedRuns(inputs, declarations, allowedInJava), inputs.scripts()));
        for (Inputs other : installing) {
            installed(other, new GuardedRuns(other, declarations, List.of()), inputs.scripts()).stream()
                    .filter(each -> inputs.texts().containsKey(each.path())
                            && !other.texts().containsKey(each.path()))
                    .forEach(refused::add);
        }
        Predicate<GuardRefusal> isError = each -> !violations
                .getOrDefault(each.path(), new TreeSet<>())
                .subSet(each.start(), Math.max(each.start() + 1, each.end()))
                .isEmpty();
        Map<String, NavigableMap<Integer, List<GuardRefusal>>> ofErrors = refused.stream()
                .filter(isError)
                .collect(Collectors.groupingBy(
                        GuardRefusal::path,
                        Collectors.groupingBy(GuardRefusal::start, TreeMap::new, Collectors.toList())));
        refused.removeIf(isError);

        Map<String, String> texts = new HashMap<>(inputs.texts());
        TestResources tests = new TestResources(config);
        tests.read()
                .ifPresent(all -> installed(all, new GuardedRuns(all, declarations, List.of()), atStartup(all)).stream()
                        .filter(each ->
                                tests.contains(each.path()) && !inputs.texts().containsKey(each.path()))
                        .forEach(each -> {
                            refused.add(each);
                            texts.put(each.path(), all.texts().getOrDefault(each.path(), ""));
                        }));
        return new RefusedWrites(
                new CheckResult(
                        grouped(refused, each -> each.start() + " " + each.table() + " " + each.path()).stream()
                                .map(same -> GuardRefusal.finding(
                                        same, tests.contains(same.get(0).path())))
                                .toList(),
                        List.of()),
                texts,
                ofErrors);
    }

    /** Adds the guards' statements to each fix that asks for an allowance, which alone would fail at deployment. */
    CheckResult completeFixes(CheckResult checked) {
        return ResultFilters.map(checked, this::completeFix);
    }

    private Finding completeFix(Finding finding) {
        NavigableMap<Integer, List<GuardRefusal>> byStart = ofErrors.get(finding.path());
        if (byStart == null || finding.fixKind() != FixKind.ALLOW_WRITE) {
            return finding;
        }
        // The last part is a remark for a write that can already run.
        Fix allowance = finding.fix().withoutLastPart();
        return Optional.ofNullable(byStart.floorEntry(finding.start()))
                .map(Map.Entry::getValue)
                .filter(same ->
                        same.stream().anyMatch(each -> finding.start() < Math.max(each.start() + 1, each.end())))
                .map(same -> "The guards would still refuse it. " + GuardRefusal.remedy(same, false))
                .map(step -> finding.withFix(FixKind.ALLOW_WRITE, allowance.and(Fix.Caller.ANY, step)))
                .orElse(finding);
    }

    /**
     * Names the existing files that new guards will break, each with the lines that let it pass.
     *
     * @param written the files with the new guards, which must exist by now
     */
    public static List<String> byNewGuards(
            CheckConfig config, Declarations declarations, List<String> dialects, List<Path> written) {
        TestResources tests = new TestResources(config);
        Inputs main = LoadedModule.read(config);
        List<GuardRefusal> refused = new ArrayList<>(afterNewGuards(config, main, declarations, dialects, written));
        tests.read()
                .ifPresent(all -> afterNewGuards(config, all, declarations, dialects, written).stream()
                        .filter(each -> tests.contains(each.path()))
                        .forEach(refused::add));
        return grouped(refused, GuardRefusal::path).stream()
                .map(same -> "Enforcing guards will refuse the writes to "
                        + same.stream()
                                .map(each -> each.table().toString())
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + " in " + same.get(0).path() + ".\n"
                        + GuardRefusal.remedy(same, tests.contains(same.get(0).path())))
                .toList();
    }

    private static List<GuardRefusal> installed(Inputs inputs, GuardedRuns runs, List<SqlSource> scripts) {
        List<GuardRefusal> refused = new ArrayList<>();
        for (List<MigrationStep> history :
                inputs.histories().stream().filter(RefusedWrites::hasGuards).toList()) {
            boolean varies = history.stream().anyMatch(step -> step.databases().isPresent());
            for (String dialect : varies ? GuardDialect.IDS : GuardDialect.IDS.subList(0, 1)) {
                List<MigrationStep> steps = MigrationStep.on(dialect, history);
                GuardState guards = GuardState.after(List.of());
                for (MigrationStep step : steps.stream()
                        .dropWhile(each -> !hasGuards(List.of(each)))
                        .toList()) {
                    GuardedSession session = runs.migration(step, guards);
                    guards = session.guards();
                    // A migration that runs once is over before guards that only observe begin to enforce.
                    session.refused().stream()
                            .filter(each -> !each.observed() && (!runs.repeats(step) || runs.keepsGuards(each)))
                            .forEach(refused::add);
                    refused.addAll(runs.undo(step, guards));
                }
                refused.addAll(runs.repeated(steps, guards));
                refused.addAll(runs.scripts(scripts, guards));
            }
        }
        List<SqlSource> later = scripts.stream()
                .filter(script -> !SET_UP.matcher(script.path()).matches())
                .toList();
        inputs.scripts().stream()
                .filter(GuardState::mentionsGuard)
                .map(script -> GuardState.after(List.of(script)))
                .filter(guards -> !guards.guards().isEmpty())
                .forEach(guards -> refused.addAll(runs.scripts(later, guards)));
        return refused;
    }

    private static List<GuardRefusal> afterNewGuards(
            CheckConfig config, Inputs inputs, Declarations declarations, List<String> dialects, List<Path> written) {
        Map<Path, String> versions = inputs.tools().flyway().versions();
        Optional<String> version = written.stream()
                .flatMap(file -> Optional.ofNullable(versions.get(file)).stream())
                .findFirst();
        TestResources tests = new TestResources(config);
        Predicate<SqlSource> isLater = text -> Optional.ofNullable(versions.get(
                        ReportPath.resolve(config.root(), text.path()).normalize()))
                .map(own -> version.filter(guards -> FlywayLayout.compare(own, guards) > 0)
                        .isPresent())
                .orElseGet(() -> tests.contains(text.path()));
        GuardedRuns runs = new GuardedRuns(inputs, declarations, List.of());
        List<GuardRefusal> refused = new ArrayList<>();
        for (String dialect : dialects) {
            GuardState guards =
                    GuardState.generated(GuardedTable.guardable(declarations), dialect, GuardVersion.CURRENT);
            for (List<MigrationStep> history : inputs.histories()) {
                List<MigrationStep> steps = MigrationStep.on(dialect, history);
                steps.stream()
                        .filter(step ->
                                !runs.repeats(step) && step.texts().stream().anyMatch(isLater))
                        .forEach(step ->
                                refused.addAll(runs.migration(step, guards).refused()));
                refused.addAll(runs.repeated(steps, guards));
            }
            // A plain script of guards runs after the seed data.
            if (!inputs.histories().isEmpty() || written.stream().noneMatch(PlainScriptTarget::isScript)) {
                refused.addAll(runs.scripts(atStartup(inputs), guards));
            }
        }
        return refused;
    }

    private static List<SqlSource> atStartup(Inputs inputs) {
        return inputs.scripts().stream()
                .filter(script -> AT_STARTUP.matcher(script.path()).matches()
                        || inputs.tools().initScripts().contains(script.path()))
                .toList();
    }

    private static boolean hasGuards(Inputs inputs) {
        return inputs.sql().anyMatch(GuardState::mentionsGuard);
    }

    private static boolean hasGuards(List<MigrationStep> history) {
        return history.stream().flatMap(step -> step.texts().stream()).anyMatch(GuardState::mentionsGuard);
    }

    private static List<List<GuardRefusal>> grouped(List<GuardRefusal> all, Function<GuardRefusal, String> key) {
        return List.copyOf(all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }
}
