package dev.fencing.run.check.sources;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.JobStep;
import dev.fencing.finding.NamedWrite;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.SurveyedJob;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.java.JavaSources;
import dev.fencing.java.ProjectChecker;
import dev.fencing.java.ProjectInputs;
import dev.fencing.java.checks.RecheckScope;
import dev.fencing.java.checks.epochs.CounterCheck;
import dev.fencing.java.checks.guards.MarkedSessions;
import dev.fencing.java.checks.jobs.BypassedJobs;
import dev.fencing.java.claims.AssumptionTrial;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.result.UnmarkedWriters;
import dev.fencing.sqlrules.survey.DeclaredSteps;
import dev.fencing.sqlrules.survey.JobTableSearch;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the Java sources of a program, and answers questions about the last check. The findings are those of the
 * compiler checks wherever the sources say enough to make them.
 */
public final class JavaSourceCheck {

    /**
     * The findings and writes of the sources, and the entry points from which tables are written.
     *
     * @param jobs gives the paths from the jobs that run a mapper's statement, for its id and its table
     */
    public record Checked(
            CheckResult result,
            List<ReportedEntryPoint> entryPoints,
            Set<Finding> followed,
            BiFunction<String, String, List<CallPaths.Entry>> jobs) {}

    private final JavaSources sources;
    private Supplier<List<SurveyedJob>> jobs = List::of;
    private Optional<ProjectChecker> last = Optional.empty();
    private RecheckScope focus = RecheckScope.NONE;

    public JavaSourceCheck(JavaSources sources) {
        this.sources = sources;
    }

    public JavaSources sources() {
        return sources;
    }

    /** Evaluates these self-contained files only if they are checked, or share a path with a checked file. */
    public void skipUnrelated(Set<String> selfContained) {
        Set<String> known =
                selfContained.stream().filter(sources.others()::contains).collect(Collectors.toSet());
        if (!known.isEmpty()) {
            CallGraph graph = CallGraph.of(sources.index());
            focus = new RecheckScope(
                    sources.files().stream()
                            .flatMap(file -> graph.members(file).stream())
                            .toList(),
                    known,
                    Set.of());
        }
    }

    /** Lets the rules for a mapper file's statements ask which rows their callers hold. */
    public void followLocks(
            Declarations declarations,
            SqlRules checker,
            LocalDate today,
            Map<String, List<SqlSource>> mapperSql,
            Set<String> unreliable) {
        ProjectChecker.followLocks(
                sources.program(),
                declarations,
                checker,
                new ProjectInputs(Set.of(), Map.of(), mapperSql, sources.others(), List.of(), unreliable),
                today);
    }

    /**
     * Checks all files together, and passes what is being done to {@code progress}.
     *
     * @param declarations all tables that are declared, those of these files among them
     * @param checker checks the SQL that is found; it may know a schema
     * @param today the day on which allowances must still hold
     * @param answering see {@link ProjectInputs}
     * @param statements the tables that the statements of mapper files leave to their callers to fence, by method
     * @param named the writes of other files; the result has those whose callers were followed
     * @param mapperSql the texts of those statements, by method
     * @param unreliable see {@link ProjectInputs}
     */
    public Checked check(
            Declarations declarations,
            SqlRules checker,
            LocalDate today,
            Set<String> answering,
            Map<String, List<TableName>> statements,
            Map<String, List<SqlSource>> mapperSql,
            Set<String> unreliable,
            List<NamedWrite> named,
            Consumer<String> progress) {
        if (declarations.isEmpty()) {
            return new Checked(CheckResult.empty(), List.of(), Set.of(), (id, table) -> List.of());
        }
        progress.accept("analysing the calls and transactions of the whole program");
        ProjectChecker java = new ProjectChecker(
                sources.program(),
                declarations,
                checker,
                new ProjectInputs(answering, statements, mapperSql, sources.others(), named, unreliable),
                today);
        java.reportTo(progress);
        java.limitTo(focus);
        List<Finding> findings = new ArrayList<>();
        List<WriteSite> sites = new ArrayList<>();
        List<SourceFile> read = sources.files();
        for (int i = 0; i < read.size(); i++) {
            SourceFile file = read.get(i);
            // The first file's check also does the work that all files share.
            if (i > 0) {
                progress.accept("checking source file " + (i + 1) + " of " + read.size() + " (" + file.path() + ")");
            }
            CheckResult result = checked(java, file);
            if (sources.isParsed(file)) {
                findings.addAll(result.findings());
                sites.addAll(result.sites());
            }
        }
        findings.addAll(0, sources.syntaxErrors());
        jobs = () -> java.survey().jobs(findings);
        last = Optional.of(java);
        return new Checked(
                new CheckResult(findings, sites),
                java.entryPoints(),
                named.isEmpty() ? Set.of() : java.followed(),
                java::jobs);
    }

    /** Finds the tables that are written with epochs of different counters, and the workers that write them. */
    public Checked checkCounters(
            Declarations declarations,
            Stream<WriteSite> sites,
            Optional<String> leaseCounter,
            Supplier<Map<String, String>> mapperSql) {
        List<WriteSite> writes = sites.filter(CounterCheck::compares).toList();
        CounterCheck.Result found =
                writes.isEmpty() || declarations.fenced().stream().noneMatch(FencedTable::hasEpochColumn)
                        ? new CounterCheck.Result(List.of(), List.of())
                        : new CounterCheck(sources.index(), declarations, leaseCounter, mapperSql.get()).check(writes);
        return new Checked(
                new CheckResult(found.findings(), List.of()), found.workers(), Set.of(), (path, member) -> List.of());
    }

    /** Lists the writes of the jobs that the last {@link #check} has found without a lease as rejected. */
    public CheckResult withUnleasedJobs(CheckResult result) {
        return new CheckResult(
                result.findings(), BypassedJobs.of(sources.index()).correct(result.sites()));
    }

    /** Returns what the code around some writes tells the guards. */
    public UnmarkedWriters sessions(List<WriteSite> writes) {
        return new MarkedSessions(sources.index(), writes);
    }

    /** Returns the files that the last {@link #check} has found to be {@linkplain RecheckScope self-contained}. */
    public Set<String> selfContained() {
        return last.map(each -> each.focusOn(List.of()).selfContained()).orElse(Set.of());
    }

    /** Returns the jobs, with the writes that the last {@link #check} has found. */
    public List<SurveyedJob> jobs() {
        return jobs.get();
    }

    /** Returns the job tables among those that the last {@link #check} has declared. */
    public JobTableSearch.Result jobTables(JobTableSearch search) {
        return last.orElseThrow().survey().jobTables(search);
    }

    /** Adds to each statement of a job table its method, and the callers that the last {@link #check} has seen. */
    public List<JobStep> named(DeclaredSteps steps) {
        return last.map(each -> each.survey().named(steps)).orElse(steps.steps());
    }

    /** Fits the fix of a finding about a mapper's statement to the callers that the last {@link #check} has seen. */
    public Finding advised(Finding finding, String statement) {
        return last.map(each -> each.advised(finding, statement)).orElse(finding);
    }

    /** See {@link ProjectChecker#offerFences}. */
    public void offerFences(FenceChoice choice, List<Finding> findings) {
        last.ifPresent(each -> each.offerFences(choice, findings));
    }

    /**
     * Checks a copy of the sources with every premise granted, and explains the earlier findings by that. Returns
     * nothing past the budget of that check.
     */
    public Optional<Function<Finding, ExplainedFinding>> trial(
            List<Finding> before,
            Function<JavaSourceCheck, List<Finding>> check,
            ToIntBiFunction<String, Integer> lines) {
        JavaSourceCheck assuming = new JavaSourceCheck(sources.assumingAll());
        assuming.focus = AssumptionTrial.membersAtFault(sources.index(), before)
                .flatMap(members -> last.map(each -> each.focusOn(members)))
                .orElse(RecheckScope.NONE);
        return AssumptionTrial.run(assuming.sources.index(), before, () -> check.apply(assuming), lines)
                .map(trial -> trial::explain);
    }

    private static CheckResult checked(ProjectChecker checker, SourceFile file) {
        try {
            return checker.check(file);
        } catch (RuntimeException | StackOverflowError e) {
            // One file must not cost the others their check, nor pass in silence.
            return new CheckResult(List.of(JavaSources.unchecked(file, "reading it failed with " + e)), List.of());
        }
    }
}
