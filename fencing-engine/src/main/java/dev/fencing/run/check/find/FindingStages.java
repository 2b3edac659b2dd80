package dev.fencing.run.check.find;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.check.read.SequenceEpochs;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The way of a program's findings, from the checks to the reports of its modules. Each finding passes the stages in
 * order, and each stage once.
 *
 * @param mappers the results of the mapper files
 * @param sql the findings in each judged module's other files than its sources
 * @param followed the findings of those named writes that are also reported where code runs them
 * @param comments the comments and suppressions of a module's Kotlin files
 * @param history removes the writes of a module's Java migrations that run before their table is protected
 */
record FindingStages(
        Program program,
        List<MapperCheck.Result> mappers,
        Map<LoadedModule, CheckResult> sql,
        NamedWriteCollector named,
        Set<Finding> followed,
        IndirectCheck indirect,
        KotlinFindings kotlin,
        SequenceEpochs sequences,
        Function<LoadedModule, KotlinComments> comments,
        BiFunction<LoadedModule, CheckResult, CheckResult> history) {

    private List<BiFunction<LoadedModule, CheckResult, CheckResult>> stages() {
        return List.of(
                // Place the findings in sources.
                this::continuePathsIntoMappers,
                this::moveToKotlinFiles,
                // Drop those that are allowed, or that do not apply there.
                this::dropUnknownCallersOfTestKits,
                this::applyKotlinComments,
                history,
                // From here on, a result has all findings of one module.
                this::addFindingsOfOtherFiles,
                (module, result) -> sequences.accept(result),
                // Report each write once, where code runs it.
                this::dropFollowedStatements,
                this::followKeysAndTriggers,
                this::dropCheckedTemplates);
    }

    /** Returns the findings of each judged module, given those of the analysis of all sources. */
    Map<LoadedModule, CheckResult> apply(CheckResult inSources) {
        Map<LoadedModule, CheckResult> results = new LinkedHashMap<>();
        program.judged().forEach(module -> results.put(module, in(module, inSources)));
        stages().forEach(results::replaceAll);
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
        return program.servesTests()
                ? ResultFilters.filter(result, each -> each.rule() != Rule.UnknownEntryPoint)
                : result;
    }

    private CheckResult applyKotlinComments(LoadedModule module, CheckResult result) {
        return comments.apply(module).apply(result);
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

    private static CheckResult in(LoadedModule module, CheckResult result) {
        Set<String> paths = module.sourcePaths();
        return ResultFilters.filter(result, each -> paths.contains(each.path()), each -> paths.contains(each.path()));
    }
}
