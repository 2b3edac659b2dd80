package dev.fencing.process;

import dev.fencing.input.file.ReportPath;
import dev.fencing.input.java.SourceDeclarations;
import dev.fencing.report.BuildReport;
import dev.fencing.report.ModuleReport;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.check.BuildRun;
import dev.fencing.run.check.GeneratedSources;
import dev.fencing.run.check.UncheckedOutput;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.run.survey.SurveyRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * A piece of a goal's work that needs nothing from Maven. A request and its result are {@linkplain ValueCodec plain
 * values}, so the same code runs within Maven and in another process.
 *
 * @param <R> the type of the result
 */
public sealed interface Request<R> {

    R run(Context context);

    /**
     * What a request can use where it runs.
     *
     * @param runs the checks so far, by the keys that their requests gave them
     * @param output gets the lines for Maven's log
     */
    record Context(Map<String, BuildRun> runs, Consumer<String> output) {
        BuildRun run(String key) {
            BuildRun run = runs.get(key);
            if (run == null) {
                throw new MissingCheckException(key);
            }
            return run;
        }
    }

    /** Reads the tables that a module's annotations declare. They can use the constants of its dependencies. */
    record ReadDeclarations(ModuleSources module, List<ModuleSources> dependencies, OptionalInt release)
            implements Request<SourceDeclarations> {
        @Override
        public SourceDeclarations run(Context context) {
            return module.declarations(dependencies, release);
        }
    }

    /** Checks a build, keeps the result under a key, and returns whether any module fails. */
    record Check(String key, List<ModuleConfig> modules, FailOn threshold) implements Request<Boolean> {
        @Override
        public Boolean run(Context context) {
            BuildRun run = BuildRun.of(modules, context.output());
            context.runs().put(key, run);
            return run.anyFails(threshold);
        }
    }

    /** Asks whether a kept check has a result for a module that is still valid. */
    record HasResult(String key, ModuleConfig module, boolean mayHaveChanged) implements Request<Boolean> {
        @Override
        public Boolean run(Context context) {
            if (!context.runs().containsKey(key)) {
                return false;
            }
            return mayHaveChanged
                    ? context.run(key).isCurrent(module)
                    : context.run(key).has(module.name());
        }
    }

    /** Fails if a kept check has found no table or no input. */
    record RequireSomething(String key) implements Request<Boolean> {
        @Override
        public Boolean run(Context context) {
            context.run(key).requireSomething();
            return true;
        }
    }

    /** Returns a module's part of a kept check. */
    record GetVerdict(String key, String module, FailOn threshold) implements Request<ModuleVerdict> {
        @Override
        public ModuleVerdict run(Context context) {
            return ModuleVerdict.of(context.run(key).report(module), threshold);
        }
    }

    /** Writes a module's own reports. */
    record WriteModuleReport(String key, String module, ReportFiles outputs, String title, String version)
            implements Request<Boolean> {
        @Override
        public Boolean run(Context context) {
            outputs.write(context.run(key).report(module), title, version);
            return true;
        }
    }

    /** Returns a module's part of the build's report, whose paths may be relative to another folder. */
    record Summarise(String key, String module, String title, Path from, Path to) implements Request<ModuleReport> {
        @Override
        public ModuleReport run(Context context) {
            return ModuleReport.of(
                    title,
                    context.run(key).report(module),
                    path -> from.equals(to) ? path : ReportPath.of(to, ReportPath.resolve(from, path)));
        }
    }

    /** Writes the merged reports, and returns their summary. */
    record WriteBuildReport(BuildReport report, ReportFiles outputs, String version) implements Request<String> {
        @Override
        public String run(Context context) {
            outputs.write(report, version);
            return report.summary();
        }
    }

    /** Returns the warning about packed files that a kept check has not read. */
    record CheckOutput(String key, ModuleConfig module) implements Request<Optional<String>> {
        @Override
        public Optional<String> run(Context context) {
            return UncheckedOutput.warning(module.config(), context.run(key).report(module.name()));
        }
    }

    /** Lists the generated sources that a kept check has not read. */
    record ListGenerated(String key, ModuleConfig module, List<Path> folders) implements Request<GeneratedSources> {
        @Override
        public GeneratedSources run(Context context) {
            return GeneratedSources.of(module, folders, context.run(key).report(module.name()));
        }
    }

    /** Returns the warning about generated sources. */
    record CheckGenerated(List<GeneratedSources> generated, List<ModuleConfig> modules)
            implements Request<Optional<String>> {
        @Override
        public Optional<String> run(Context context) {
            return GeneratedSources.warning(generated, () -> modules, context.output());
        }
    }

    /** Writes or prunes the baseline, and returns what has changed. */
    record WriteBaseline(List<ModuleConfig> modules, boolean prune) implements Request<String> {
        @Override
        public String run(Context context) {
            return prune ? BaselineRun.prune(modules, context.output()) : BaselineRun.write(modules, context.output());
        }
    }

    /** Prints the survey, and writes its page. */
    record WriteSurvey(List<ModuleConfig> modules, String title, Path html) implements Request<Boolean> {
        @Override
        public Boolean run(Context context) {
            SurveyRun.publish(modules, title, html, context.output());
            return true;
        }
    }
}
