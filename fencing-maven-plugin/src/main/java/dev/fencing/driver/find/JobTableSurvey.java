package dev.fencing.driver.find;

import dev.fencing.driver.Progress;
import dev.fencing.driver.read.Build;
import dev.fencing.driver.read.LoadedModule;
import dev.fencing.driver.read.Program;
import dev.fencing.report.Lines;
import dev.fencing.report.SurveyedJobTable;
import dev.fencing.rule.Rule;
import dev.fencing.rule.check.JobTableInference;
import dev.fencing.rule.context.SeenUpdate;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the job tables among the updates of a program, and judges their statements as if they were declared. */
public final class JobTableSurvey {

    private static final Map<Rule, String> FAULTS = Map.of(
            Rule.UnfencedAcknowledgement, "a stale worker could still run",
            Rule.UnfencedClaim, "does not fence an earlier worker out",
            Rule.RevivedJob, "can run a finished job again");

    private final Build build;
    private final Program program;
    private final Declarations declared;
    private final Map<String, Map<String, SeenUpdate>> updates = new TreeMap<>();

    /** Call it before the survey replaces the program's declarations. */
    public JobTableSurvey(Build build, Program program) {
        this.build = build;
        this.program = program;
        this.declared = build.declarations(program);
    }

    /** Adds an update. The check may meet the same one several times. */
    public void add(SeenUpdate update) {
        updates.computeIfAbsent(update.table(), table -> new LinkedHashMap<>())
                .putIfAbsent(update.path() + update.start() + update.statement().asWritten(), update);
    }

    /** Returns the job tables. This checks the program again, so read the results of the first check before. */
    public List<SurveyedJobTable> tables(LocalDate today, Progress progress) {
        List<SurveyedJobTable> tables = new ArrayList<>();
        declared.claims().forEach(table -> tables.add(new SurveyedJobTable(table, true, true, List.of(), List.of())));
        List<JobTableInference.Inferred> inferred = new ArrayList<>();
        updates.forEach((table, own) -> {
            if (declared.claim(TableName.of(table)).isEmpty()) {
                Map<String, String> columns = program.sources().columnsOf(table);
                JobTableInference.of(List.copyOf(own.values()), name -> columns.getOrDefault(name, name))
                        .ifPresent(inferred::add);
            }
        });
        if (inferred.isEmpty()) {
            return tables;
        }
        build.declare(
                program,
                new Declarations(
                        List.of(),
                        inferred.stream().map(JobTableInference.Inferred::table).toList()));
        Map<LoadedModule, ProgramCheck.Found> results = new ProgramCheck(build, program, today, progress).run();
        for (JobTableInference.Inferred each : inferred) {
            List<String> claims = program.sources().claimMethods(each.claims(), each.ofHolder());
            tables.add(
                    new SurveyedJobTable(each.table(), false, each.hasToken(), claims, faults(each.table(), results)));
        }
        return tables;
    }

    /** The other rules need the annotations that the user has yet to write. */
    private static List<String> faults(ClaimTable table, Map<LoadedModule, ProgramCheck.Found> results) {
        List<String> faults = new ArrayList<>();
        results.forEach((module, found) -> found.result().findings().stream()
                .filter(each -> FAULTS.containsKey(each.rule())
                        && each.table().equals(Optional.of(table.name().toString())))
                .forEach(each -> faults.add(FAULTS.get(each.rule()) + ": " + each.path()
                        + Optional.ofNullable(module.inputs().texts().get(each.path()))
                                .map(text -> ":" + Lines.of(text).line(each.start()))
                                .orElse("")
                        + each.statement()
                                .map(sql -> " " + sql.text().replaceFirst("(?s)^(.{80}).+", "$1…"))
                                .orElse(""))));
        return faults.stream().distinct().toList();
    }
}
