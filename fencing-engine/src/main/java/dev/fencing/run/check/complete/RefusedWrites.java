package dev.fencing.driver.complete;

import dev.fencing.driver.CheckConfig;
import dev.fencing.driver.read.LoadedModule;
import dev.fencing.guard.GuardDialect;
import dev.fencing.guard.GuardState;
import dev.fencing.guard.GuardVersion;
import dev.fencing.guard.GuardedTable;
import dev.fencing.guard.check.GuardedRuns;
import dev.fencing.guard.check.GuardedSession;
import dev.fencing.guard.check.Refused;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.file.Step;
import dev.fencing.input.flyway.FlywayLayout;
import dev.fencing.migration.PlainScriptTarget;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Fix;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.result.Results;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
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
        CheckResult result, Map<String, String> texts, Map<String, NavigableMap<Integer, List<Refused>>> ofErrors) {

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
        List<Refused> refused = new ArrayList<>(
                installed(inputs, new GuardedRuns(inputs, declarations, allowedInJava), inputs.scripts()));
        for (Inputs other : installing) {
            installed(other, new GuardedRuns(other, declarations, List.of()), inputs.scripts()).stream()
                    .filter(each -> inputs.texts().containsKey(each.path())
                            && !other.texts().containsKey(each.path()))
                    .forEach(refused::add);
        }
        Predicate<Refused> isError = each -> !violations
                .getOrDefault(each.path(), new TreeSet<>())
                .subSet(each.start(), Math.max(each.start() + 1, each.end()))
                .isEmpty();
        Map<String, NavigableMap<Integer, List<Refused>>> ofErrors = refused.stream()
                .filter(isError)
                .collect(Collectors.groupingBy(
                        Refused::path, Collectors.groupingBy(Refused::start, TreeMap::new, Collectors.toList())));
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
                                .map(same -> Refused.finding(
                                        same, tests.contains(same.get(0).path())))
                                .toList(),
                        List.of()),
                texts,
                ofErrors);
    }

    /** Adds the guards' statements to each fix that asks for an allowance, which alone would fail at deployment. */
    CheckResult completeFixes(CheckResult checked) {
        return Results.map(checked, this::completeFix);
    }

    private Finding completeFix(Finding finding) {
        NavigableMap<Integer, List<Refused>> byStart = ofErrors.get(finding.path());
        if (byStart == null || finding.fixKind() != FixKind.ALLOW_WRITE) {
            return finding;
        }
        // The last part is a remark for a write that can already run.
        Fix allowance = finding.fix().withoutLastPart();
        return Optional.ofNullable(byStart.floorEntry(finding.start()))
                .map(Map.Entry::getValue)
                .filter(same ->
                        same.stream().anyMatch(each -> finding.start() < Math.max(each.start() + 1, each.end())))
                .map(same -> "The guards would still refuse it. " + Refused.remedy(same, false))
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
        List<Refused> refused = new ArrayList<>(afterNewGuards(config, main, declarations, dialects, written));
        tests.read()
                .ifPresent(all -> afterNewGuards(config, all, declarations, dialects, written).stream()
                        .filter(each -> tests.contains(each.path()))
                        .forEach(refused::add));
        return grouped(refused, Refused::path).stream()
                .map(same -> "Enforcing guards will refuse the writes to "
                        + same.stream()
                                .map(each -> each.table().toString())
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + " in " + same.get(0).path() + ".\n"
                        + Refused.remedy(same, tests.contains(same.get(0).path())))
                .toList();
    }

    private static List<Refused> installed(Inputs inputs, GuardedRuns runs, List<SqlSource> scripts) {
        List<Refused> refused = new ArrayList<>();
        for (List<Step> history :
                inputs.histories().stream().filter(RefusedWrites::hasGuards).toList()) {
            boolean varies = history.stream().anyMatch(step -> step.databases().isPresent());
            for (String dialect : varies ? GuardDialect.IDS : GuardDialect.IDS.subList(0, 1)) {
                List<Step> steps = Step.on(dialect, history);
                GuardState guards = GuardState.after(List.of());
                for (Step step : steps.stream()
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

    private static List<Refused> afterNewGuards(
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
        List<Refused> refused = new ArrayList<>();
        for (String dialect : dialects) {
            GuardState guards =
                    GuardState.generated(GuardedTable.guardable(declarations), dialect, GuardVersion.CURRENT);
            for (List<Step> history : inputs.histories()) {
                List<Step> steps = Step.on(dialect, history);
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

    private static boolean hasGuards(List<Step> history) {
        return history.stream().flatMap(step -> step.texts().stream()).anyMatch(GuardState::mentionsGuard);
    }

    private static List<List<Refused>> grouped(List<Refused> all, Function<Refused, String> key) {
        return List.copyOf(all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }
}
