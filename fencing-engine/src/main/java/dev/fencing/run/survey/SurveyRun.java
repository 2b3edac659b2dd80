package dev.fencing.run.survey;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.SurveyedJob;
import dev.fencing.report.Lines;
import dev.fencing.report.Survey;
import dev.fencing.report.SurveyReport;
import dev.fencing.report.SurveyedJobTable;
import dev.fencing.run.check.find.KotlinFindings;
import dev.fencing.run.check.find.ProgramCheck;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.config.HeapLimit;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.Progress;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks a build as if all its tables were declared with {@code Fence.TRANSACTION}, and reports its jobs instead of the
 * findings.
 */
public final class SurveyRun {
    private final Set<Survey.Job> jobs = new LinkedHashSet<>();
    private final Set<String> declared = new HashSet<>();
    private final Set<String> ofRequests = new HashSet<>();
    private final Map<String, Set<String>> otherWriters = new HashMap<>();
    private final Set<String> unknownEntries = new TreeSet<>();
    private final Set<String> unread = new TreeSet<>();

    private final Map<String, SurveyedJobTable> jobTables = new TreeMap<>();
    private final Set<String> computed = new LinkedHashSet<>();

    private SurveyRun() {}

    /** Prints the summary, and writes the whole survey as a page. */
    public static void publish(List<ModuleConfig> modules, String title, Path html, Consumer<String> output) {
        Survey survey = of(modules, output);
        SurveyReport.lines(survey, modules.get(0).config().frontEnd()::explainCommand)
                .forEach(output);
        ReportFiles.write(html, SurveyReport.html(survey, title));
        output.accept("Report: " + html);
    }

    public static Survey of(List<ModuleConfig> modules, Consumer<String> output) {
        SurveyRun run = new SurveyRun();
        try (Progress progress = new Progress(output, Progress.INTERVAL);
                Build build = Build.complete(modules)) {
            if (build.checked().stream()
                    .allMatch(each -> each.inputs().sources().isEmpty())) {
                run.unread.add("No Java source or compiled Kotlin was found.");
            }
            build.programs().stream()
                    .filter(program -> !program.checked().isEmpty())
                    .forEach(program -> run.add(build, program, progress));
        } catch (OutOfMemoryError exhausted) {
            throw HeapLimit.exceeded(modules.stream().map(ModuleConfig::config).toList());
        }

        return Survey.of(
                List.copyOf(run.jobs),
                name -> new Survey.Table(
                        name,
                        run.declared.contains(name),
                        run.ofRequests.contains(name),
                        run.otherWriters.getOrDefault(name, Set.of()).size(),
                        Optional.ofNullable(run.jobTables.get(name)).filter(table -> !table.isUnsure())),
                List.copyOf(run.unknownEntries),
                List.copyOf(run.unread),
                List.copyOf(run.jobTables.values()),
                List.copyOf(run.computed));
    }

    private void add(Build build, Program program, Progress progress) {
        build.declarations(program).names().forEach(table -> declared.add(table.name()));
        JobTableSurvey claims = new JobTableSurvey(build, program);
        build.declare(program, AllTables.in(build, program));
        ProtocolCollector protocols = new ProtocolCollector(build.declarations(program), false);
        protocols.watch(claims::add);
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        Map<LoadedModule, ProgramCheck.Found> results =
                new ProgramCheck(build, program, today, progress).run(protocols);
        results.keySet().retainAll(program.checked());
        progress.now("following the jobs");
        List<SurveyedJob> found = program.sourceCheck().jobs();
        Set<String> files = found.stream().map(SurveyedJob::path).collect(Collectors.toSet());
        KotlinFindings kotlin = new KotlinFindings(program);
        results.forEach((module, result) -> {
            Map<String, String> texts = module.inputs().texts();
            for (SurveyedJob job : found) {
                String text = texts.get(job.path());
                if (text != null) {
                    jobs.add(new Survey.Job(
                            job, job.path() + ":" + Lines.of(text).line(kotlin.start(job.path(), job.start()))));
                }
            }
            result.entryPoints().stream()
                    .filter(ReportedEntryPoint::isRequest)
                    .forEach(each -> ofRequests.add(each.table()));
            result.result()
                    .findings()
                    .forEach(finding -> finding.evidence()
                            .paths()
                            .ifPresent(paths -> paths.entries().forEach(entry -> note(entry, files))));
            module.config()
                    .declaring()
                    .unresolved()
                    .forEach(name ->
                            unread.add("Cannot resolve " + name + ", so writes through its classes may be missed."));
            module.inputs().unread().stream()
                    .filter(part -> part.kind().isForDatabase() || part.path().matches(".*\\.(kt|groovy|scala)"))
                    .forEach(part -> unread.add(part.path() + ": " + part.reason()));
        });
        program.sources().unreadable().forEach(path -> unread.add(path + ": It cannot be parsed as Java."));
        unread.addAll(program.libraryWarnings());
        JobTableSurvey.Result tables = claims.find(
                results.values().stream().map(ProgramCheck.Found::schema).toList(), today, progress);
        computed.addAll(tables.computed());
        tables.tables().forEach(table -> jobTables.putIfAbsent(table.name(), table));
        program.close();
    }

    /** The check reports a path that no job begins in the class that needs a {@code @NonJobWriter}. */
    private void note(CallPaths.Entry entry, Set<String> filesOfJobs) {
        if (entry.origin() != CallPaths.Origin.JOB
                || !filesOfJobs.contains(entry.first().at().path())) {
            otherWriters
                    .computeIfAbsent(entry.table(), table -> new HashSet<>())
                    .add(entry.calls().get(entry.calls().size() - 1).type());
            if (entry.origin() == CallPaths.Origin.JOB) {
                unknownEntries.add(entry.first().member());
            }
        }
    }
}
