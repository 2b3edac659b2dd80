package dev.fencing.driver;

import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.result.Results;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The way of a program's findings, from the checks to the reports of its modules. Each finding passes the stages in
 * order, and each stage once.
 *
 * @param mappers the results of the mapper files
 * @param sql the findings in each checked module's other files than its sources
 * @param followed the findings of those named writes that are also reported where code runs them
 * @param comments the comments and suppressions of a module's Kotlin files
 * @param history removes the writes of a module's Java migrations that run before their table is protected
 */
record FindingStages(
        Program program,
        List<MapperCheck.Result> mappers,
        Map<LoadedModule, CheckResult> sql,
        NamedWrites named,
        Set<Finding> followed,
        IndirectCheck indirect,
        KotlinFindings kotlin,
        Function<LoadedModule, KotlinComments> comments,
        BiFunction<LoadedModule, CheckResult, CheckResult> history) {

    private interface Stage extends UnaryOperator<Map<LoadedModule, CheckResult>> {}

    private List<Stage> stages() {
        return List.of(
                // Place the findings in sources.
                inEach(this::continuePathsIntoMappers),
                inEach(this::moveToKotlinFiles),
                // Drop those that are allowed, or that do not apply there.
                inEach(this::dropUnknownCallersOfTestKits),
                inEach(this::applyKotlinComments),
                inEach(history),
                // From here on, a result has all findings of one checked module.
                this::handOverFromLeftOutModules,
                inEach(this::addFindingsOfOtherFiles),
                // Report each write once, where code runs it.
                inEach(this::dropFollowedStatements),
                inEach(this::followKeysAndTriggers),
                inEach(this::dropCheckedTemplates));
    }

    /** Returns the findings of each checked module, given those of the analysis of all sources. */
    Map<LoadedModule, CheckResult> apply(CheckResult inSources) {
        Map<LoadedModule, CheckResult> results = new LinkedHashMap<>();
        for (LoadedModule module : program.own()) {
            CheckResult own = in(module, inSources);
            if (sql.containsKey(module)
                    || (module.module().role() == ModuleConfig.Role.LEFT_OUT
                            && !own.findings().isEmpty())) {
                results.put(module, own);
            }
        }
        for (Stage stage : stages()) {
            results = stage.apply(results);
        }
        return results;
    }

    private CheckResult continuePathsIntoMappers(LoadedModule module, CheckResult result) {
        return MapperCheck.continuePaths(
                result,
                mappers,
                path -> sql.keySet().stream()
                        .flatMap(each -> Stream.ofNullable(each.inputs().texts().get(path)))
                        .findFirst()
                        .map(String::valueOf)
                        .orElse(""));
    }

    private CheckResult moveToKotlinFiles(LoadedModule module, CheckResult result) {
        return kotlin.moved(result);
    }

    /** The unseen callers of a test kit are tests. */
    private CheckResult dropUnknownCallersOfTestKits(LoadedModule module, CheckResult result) {
        return program.servesTests() ? Results.filter(result, each -> each.rule() != Rule.UnknownEntryPoint) : result;
    }

    private CheckResult applyKotlinComments(LoadedModule module, CheckResult result) {
        return comments.apply(module).apply(result);
    }

    /** A change in a selected module can cause a finding at a job that is not selected, and must not pass for that. */
    private Map<LoadedModule, CheckResult> handOverFromLeftOutModules(Map<LoadedModule, CheckResult> results) {
        Map<LoadedModule, List<Finding>> taken = new LinkedHashMap<>();
        sql.keySet().forEach(module -> taken.put(module, new ArrayList<>()));
        results.entrySet().stream()
                .filter(each -> !sql.containsKey(each.getKey()))
                .flatMap(each -> each.getValue().findings().stream())
                .forEach(finding -> taken.entrySet().stream()
                        .filter(each -> leadsThrough(finding, each.getKey()))
                        .findFirst()
                        .ifPresent(each -> each.getValue().add(finding)));
        Map<LoadedModule, CheckResult> checked = new LinkedHashMap<>();
        taken.forEach((module, findings) -> checked.put(
                module, new CheckResult(findings, List.of()).and(results.getOrDefault(module, CheckResult.empty()))));
        return checked;
    }

    private CheckResult addFindingsOfOtherFiles(LoadedModule module, CheckResult result) {
        return sql.getOrDefault(module, CheckResult.empty()).and(result);
    }

    private CheckResult dropFollowedStatements(LoadedModule module, CheckResult result) {
        return named.without(followed, result);
    }

    private CheckResult followKeysAndTriggers(LoadedModule module, CheckResult result) {
        return indirect.apply(result);
    }

    private CheckResult dropCheckedTemplates(LoadedModule module, CheckResult result) {
        return TemplateStatements.resolve(result, module.inputs().texts());
    }

    private static Stage inEach(BiFunction<LoadedModule, CheckResult, CheckResult> step) {
        return results -> {
            Map<LoadedModule, CheckResult> next = new LinkedHashMap<>();
            results.forEach((module, result) -> next.put(module, step.apply(module, result)));
            return next;
        };
    }

    private static boolean leadsThrough(Finding finding, LoadedModule module) {
        return finding.paths().stream()
                .flatMap(paths -> Stream.concat(
                        paths.entries().stream().flatMap(entry -> entry.calls().stream()),
                        paths.writes().stream().flatMap(write -> write.calls().stream())))
                .anyMatch(
                        place -> module.inputs().texts().containsKey(place.at().path()));
    }

    private static CheckResult in(LoadedModule module, CheckResult result) {
        Set<String> paths = module.sourcePaths();
        return Results.filter(result, each -> paths.contains(each.path()), each -> paths.contains(each.path()));
    }
}
