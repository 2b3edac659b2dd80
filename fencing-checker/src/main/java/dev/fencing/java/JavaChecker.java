package dev.fencing.java;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.DiagnosticProperties;
import dev.fencing.java.checks.CrossFileChecker;
import dev.fencing.java.checks.EvaluatedFiles;
import dev.fencing.java.checks.FileChecker;
import dev.fencing.java.checks.FindingDetails;
import dev.fencing.java.checks.ProgramContext;
import dev.fencing.java.checks.ProgramWrites;
import dev.fencing.java.checks.RecheckScope;
import dev.fencing.java.checks.entities.OrmRules;
import dev.fencing.java.checks.jobs.JobStartCheck;
import dev.fencing.java.checks.paths.PathCheck;
import dev.fencing.java.checks.paths.UnreadCodeCheck;
import dev.fencing.java.claims.AssumptionCheck;
import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.claims.ClaimTableChecks;
import dev.fencing.java.claims.OwnTransactions;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.counters.SharedCounters;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.StoredStatements;
import dev.fencing.java.jobs.paths.UnevaluatedWrites;
import dev.fencing.java.jobs.paths.UnexplainedCalls;
import dev.fencing.java.jobs.summaries.MemberSelector;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.reporting.file.Suppressions;
import dev.fencing.java.reporting.fixes.ComparedEpochs;
import dev.fencing.java.reporting.fixes.EpochAdvice;
import dev.fencing.java.reporting.fixes.FenceAdvice;
import dev.fencing.java.reporting.fixes.LeaseNames;
import dev.fencing.java.survey.JobSurvey;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.result.ResultFilters;
import java.time.LocalDate;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks Java source files in the context of their module. */
public final class JavaChecker {

    private final ProgramContext program;
    private final UnevaluatedWrites declaredWrites;
    private final ProgramWrites writes;
    private final Paths paths;
    private final PathCheck pathCheck;
    private final EvaluatedFiles files;
    private final CrossFileChecker crossFile;
    private final ClaimTableChecks claimTables;
    private final EpochAdvice advice;
    private final FindingDetails details;
    private final boolean suppressions;

    /** Whether the statements of the claim tables are still to be collected, because no caller does that. */
    private boolean mustCollect;

    private final IdentityHashMap<SourceFile, CheckResult> results = new IdentityHashMap<>();
    private @Nullable AssumptionCheck assumptions;

    /**
     * Creates a checker without schema information.
     *
     * @param today the date used to expire allowances
     * @param suppressions whether the checker applies {@code @SuppressWarnings} instead of leaving it to the caller
     */
    public JavaChecker(JavaProgram module, Declarations declarations, LocalDate today, boolean suppressions) {
        this(module, declarations, new SqlRules(declarations, today), ProjectInputs.NONE, today, suppressions, false);
    }

    private JavaChecker(
            JavaProgram sources,
            Declarations declarations,
            SqlRules checker,
            ProjectInputs inputs,
            LocalDate today,
            boolean suppressions,
            boolean seesBuild) {
        ProgramIndex module = sources.index();
        (seesBuild ? BuildVisibility.WHOLE_BUILD : BuildVisibility.ONE_MODULE).applyTo(module);
        EpochTypes.of(module).declare(declarations);
        EpochTypes.of(module).declareMappers(inputs.mapperSql().keySet());
        Map<String, List<SqlSource>> mapperSql = inputs.mapperSql();
        Optional<ProtocolCollector> shared = checker.protocols();
        ProtocolCollector protocols = shared.orElseGet(() -> new ProtocolCollector(declarations, !seesBuild));
        this.mustCollect = shared.isEmpty() && !declarations.claims().isEmpty();
        SqlRules sql = checker.addingTo(protocols).withCounters(SharedCounters.in(module, declarations));
        EntityQueries queries = EntityQueries.of(Entities.of(module), declarations, sql.indirect(), sql, today);
        DeclaredSql declaredSql = new DeclaredSql(module, mapperSql, inputs.unreliable());
        ClaimAnalysis.declareTicketFinders(declaredSql, queries.declarations());

        MethodAnalyses analyses = MethodAnalyses.of(declaredSql, declarations, queries.declarations(), protocols);
        MethodSummaries summaries = analyses.summaries();
        ClaimAnalysis claims = analyses.claims();
        MemberSelector demand = new MemberSelector(module, summaries, inputs.answering(), declarations);
        OrmAnalysis orm = new OrmAnalysis(module, declarations, sql.indirect(), inputs.otherFiles());
        this.program = new ProgramContext(
                module,
                declarations,
                today,
                mapperSql,
                inputs.answering(),
                protocols,
                queries,
                summaries,
                claims,
                demand,
                orm);

        this.declaredWrites = new UnevaluatedWrites(orm, inputs.statements(), mapperSql, queries);
        this.writes = new ProgramWrites(program, declaredWrites, inputs.named(), this::files);
        OwnTransactions ownTransactions = new OwnTransactions(
                claims, declarations, writes::writesOf, this::reachesWrite, declaredWrites::compiledCandidates);
        UnexplainedCalls unexplained = new UnexplainedCalls(orm, mapperSql.keySet());
        boolean followsPaths =
                orm.isNeeded() || module.files().stream().anyMatch(file -> SourceText.contains(file, "NonJobWriter"));
        this.paths = new Paths(
                orm, new OrmRules(orm), writes::writesOf, writes::writing, writes::allows, ownTransactions.proof());

        MethodWrites methodWrites = new MethodWrites(declaredSql, summaries);
        LeaseNames.prepare(orm, paths, methodWrites, followsPaths);
        this.pathCheck = new PathCheck(orm, paths, ownTransactions, followsPaths);
        UnreadCodeCheck unreadCode = new UnreadCodeCheck(orm.graph(), paths, demand);
        JobStartCheck jobStarts = new JobStartCheck(orm, paths, methodWrites, claims);
        ComparedEpochs epochs = new ComparedEpochs(declaredSql, declarations, summaries);
        this.claimTables =
                new ClaimTableChecks(claims, orm, declarations, declaredSql, queries, summaries, protocols, epochs);
        FileChecker fileChecker = new FileChecker(program, unexplained, claimTables);
        this.crossFile =
                new CrossFileChecker(orm, paths, writes, pathCheck, unreadCode, jobStarts, claimTables, followsPaths);
        this.files = new EvaluatedFiles(program, sql, fileChecker, crossFile::needsEveryFile);
        this.advice = new EpochAdvice(orm.graph(), declarations, epochs, claimTables.advice());
        this.details = new FindingDetails(program, files, pathCheck, jobStarts);
        this.suppressions = suppressions;
    }

    /** Creates the checker of the Maven plugin, which applies {@code @SuppressWarnings} itself. */
    static JavaChecker inProject(
            JavaProgram sources, Declarations declarations, SqlRules checker, ProjectInputs inputs, LocalDate today) {
        return new JavaChecker(sources, declarations, checker, inputs, today, true, true);
    }

    /** Returns the findings of a file in source order. */
    public CheckResult check(SourceFile file) {
        collectProtocols();
        if (!program.declarations().isEmpty()) {
            return DiagnosticProperties.evaluatesAll()
                    ? checkEveryMember(file)
                    : withAssumptions(file, this::checkSelected);
        }
        // UnmediatedEffect is the only rule that needs no table, and it applies only to handlers.
        if (!file.text().contains("FencedHandler")) {
            return CheckResult.empty();
        }
        return ResultFilters.filter(checkWhole(file), each -> each.rule() == Rule.UnmediatedEffect, site -> false);
    }

    /**
     * Returns the same as {@link #check}, but slowly: it also evaluates the members that cannot write. For diagnosis.
     */
    public CheckResult checkEveryMember(SourceFile file) {
        collectProtocols();
        return withAssumptions(file, this::checkWhole);
    }

    /** Skips the files outside a focus. Call it before any file is checked. */
    public void limitTo(RecheckScope focus) {
        files.limitTo(focus);
    }

    /** Returns the focus for a further check of some members. Call it after all files have been checked. */
    public RecheckScope focusOn(List<Member> members) {
        return writes.storedIfKnown()
                .map(stored -> files.focusOn(members, stored))
                .orElse(RecheckScope.NONE);
    }

    /** Returns what a checker of one module must leave to the check of the whole build. */
    public PartialView partialView() {
        return new PartialView(program.declarations(), claimTables.outOfView());
    }

    JobSurvey survey() {
        return new JobSurvey(program.orm(), paths);
    }

    /** Returns the entry points in the files that have been checked. */
    List<ReportedEntryPoint> entryPoints() {
        return crossFile.entryPoints();
    }

    /** Returns the paths from the jobs that run a statement of a mapper file. */
    List<CallPaths.Entry> jobs(String statement, String table) {
        return declaredWrites
                .running(statement)
                .flatMap(code -> pathCheck.jobs(code, table).stream())
                .toList();
    }

    EpochAdvice advice() {
        return advice;
    }

    /** Offers a fenced transaction for the tables of some findings, where that fence suits their jobs. */
    public void offerFences(FenceChoice choice, List<Finding> findings) {
        DeclaredSql sql = new DeclaredSql(program.module(), program.mapperSql());
        new FenceAdvice(program.orm().graph(), program.declarations(), sql::of).addTo(choice, findings);
    }

    StoredStatements stored() {
        return writes.stored();
    }

    private void collectProtocols() {
        if (mustCollect) {
            mustCollect = false;
            files.collectProtocols();
        }
    }

    private CheckResult checkSelected(SourceFile file) {
        return results.computeIfAbsent(
                file, key -> files.take(file).map(local -> finish(file, local)).orElseGet(CheckResult::empty));
    }

    private CheckResult checkWhole(SourceFile file) {
        return finish(file, files.evaluateEveryMember(file));
    }

    /** The proof that uses an assumption may begin in any file, so all are checked before the first is reported. */
    private CheckResult withAssumptions(SourceFile file, Function<SourceFile, CheckResult> check) {
        if (Assumptions.of(program.module()).declared().isEmpty()) {
            return check.apply(file);
        }
        if (assumptions == null) {
            for (SourceFile each : program.module().files()) {
                try {
                    var _ = check.apply(each);
                } catch (RuntimeException | StackOverflowError e) {
                    // It is thrown again when this file is checked.
                }
            }
            assumptions = new AssumptionCheck(program.orm().graph(), program.today());
        }
        CheckResult result = assumptions.addTo(check.apply(file), file);
        return suppressions ? Suppressions.in(file).apply(result) : result;
    }

    private CheckResult finish(SourceFile file, FileChecker.LocalResult local) {
        CheckResult result = advice.apply(file, crossFile.check(file, local));
        return details.addTo(suppressions ? Suppressions.in(file).apply(result) : result, file);
    }

    EvaluatedFiles files() {
        return files;
    }

    private boolean reachesWrite(Member member) {
        return paths.mayReach(member);
    }
}
