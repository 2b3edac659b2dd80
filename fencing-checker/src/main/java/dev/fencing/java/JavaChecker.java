package dev.fencing.code;

import dev.fencing.budget.Diagnostics;
import dev.fencing.code.assumptions.Assumptions;
import dev.fencing.code.checks.CrossFileChecker;
import dev.fencing.code.checks.EvaluatedFiles;
import dev.fencing.code.checks.FileChecker;
import dev.fencing.code.checks.FindingDetails;
import dev.fencing.code.checks.Focus;
import dev.fencing.code.checks.ProgramContext;
import dev.fencing.code.checks.ProgramWrites;
import dev.fencing.code.checks.advice.FenceAdvice;
import dev.fencing.code.checks.advice.LeaseNames;
import dev.fencing.code.checks.assumed.AssumptionCheck;
import dev.fencing.code.checks.claims.ClaimEntityCheck;
import dev.fencing.code.checks.claims.EpochAdvice;
import dev.fencing.code.checks.claims.LockedQueryCheck;
import dev.fencing.code.checks.claims.RepeatedKeyCheck;
import dev.fencing.code.checks.claims.TicketFinders;
import dev.fencing.code.checks.claims.WorkerCallCheck;
import dev.fencing.code.checks.claims.WorkerFacts;
import dev.fencing.code.checks.entities.OrmRules;
import dev.fencing.code.checks.file.MethodWrites;
import dev.fencing.code.checks.file.Suppressions;
import dev.fencing.code.checks.jobs.JobStartCheck;
import dev.fencing.code.checks.paths.PathCheck;
import dev.fencing.code.checks.paths.UnreadCodeCheck;
import dev.fencing.code.commit.goals.CheckedWrites;
import dev.fencing.code.commit.goals.TransactionProofs;
import dev.fencing.code.commit.program.OtherModules;
import dev.fencing.code.counters.SharedCounters;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.mapping.Entities;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.paths.DeclaredWrites;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.StoredStatements;
import dev.fencing.code.paths.UnexplainedCalls;
import dev.fencing.code.queries.DeclaredSql;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.View;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.summary.Demand;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.survey.JobSurvey;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.EntryPoint;
import dev.fencing.rule.FenceChoice;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.context.Protocols;
import dev.fencing.rule.result.Results;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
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
    private final DeclaredWrites declaredWrites;
    private final ProgramWrites writes;
    private final Paths paths;
    private final PathCheck pathCheck;
    private final EvaluatedFiles files;
    private final CrossFileChecker crossFile;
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
    public JavaChecker(Module module, Declarations declarations, LocalDate today, boolean suppressions) {
        this(module, declarations, new SqlChecker(declarations, today), Surroundings.NONE, today, suppressions, false);
    }

    private JavaChecker(
            Module sources,
            Declarations declarations,
            SqlChecker checker,
            Surroundings surroundings,
            LocalDate today,
            boolean suppressions,
            boolean seesBuild) {
        ProgramIndex module = sources.index();
        (seesBuild ? View.WHOLE_BUILD : View.ONE_MODULE).applyTo(module);
        EpochTypes.of(module).declare(declarations);
        EpochTypes.of(module).declareMappers(surroundings.mapperSql().keySet());
        Map<String, List<SqlSource>> mapperSql = surroundings.mapperSql();
        Optional<Protocols> shared = checker.protocols();
        Protocols protocols = shared.orElseGet(() -> new Protocols(declarations, !seesBuild));
        this.mustCollect = shared.isEmpty() && !declarations.claims().isEmpty();
        SqlChecker sql = checker.addingTo(protocols).withCounters(SharedCounters.in(module, declarations));
        EntityQueries queries = EntityQueries.of(Entities.of(module), declarations, sql.indirect(), sql, today);
        DeclaredSql declaredSql = new DeclaredSql(module, mapperSql, surroundings.unreliable());
        new TicketFinders(declaredSql, queries.declarations()).declare();

        MethodAnalyses analyses = MethodAnalyses.of(declaredSql, declarations, queries.declarations(), protocols);
        MethodSummaries summaries = analyses.summaries();
        TransactionProofs proofs = analyses.proofs();
        Demand demand = new Demand(module, summaries, surroundings.answering(), declarations);
        OrmAnalysis orm = new OrmAnalysis(module, declarations, sql.indirect(), surroundings.otherFiles());
        this.program = new ProgramContext(
                module,
                declarations,
                today,
                mapperSql,
                surroundings.answering(),
                protocols,
                queries,
                summaries,
                proofs,
                demand,
                orm);

        this.declaredWrites = new DeclaredWrites(orm, surroundings.statements(), mapperSql, queries);
        this.writes = new ProgramWrites(program, declaredWrites, surroundings.named(), this::files);
        CheckedWrites checkedWrites = new CheckedWrites(
                proofs.prover(),
                declarations,
                writes::writesOf,
                this::reachesWrite,
                declaredWrites::compiledCandidates);
        UnexplainedCalls unexplained = new UnexplainedCalls(orm, mapperSql.keySet());
        boolean followsPaths =
                orm.isNeeded() || module.files().stream().anyMatch(file -> SourceText.contains(file, "NonJobWriter"));
        this.paths =
                new Paths(orm, new OrmRules(orm), writes::writesOf, writes::writing, writes::allows, checkedWrites);

        MethodWrites methodWrites = new MethodWrites(declaredSql, summaries);
        LeaseNames.prepare(orm, paths, methodWrites, followsPaths);
        this.pathCheck = new PathCheck(orm, paths, checkedWrites, followsPaths);
        UnreadCodeCheck unreadCode = new UnreadCodeCheck(orm.graph(), paths, demand);
        JobStartCheck jobStarts = new JobStartCheck(orm, paths, methodWrites, proofs.model());
        WorkerFacts facts = new WorkerFacts(declaredSql, declarations, summaries, proofs.model());
        ClaimEntityCheck claimEntities =
                new ClaimEntityCheck(module, declarations, mapperSql.keySet(), protocols, proofs.heldRows(), facts);
        WorkerCallCheck workerCalls =
                new WorkerCallCheck(declaredSql, declarations, queries, summaries, claimEntities.changes());
        FileChecker fileChecker = new FileChecker(
                program,
                unexplained,
                claimEntities,
                new LockedQueryCheck(declaredSql, queries),
                new RepeatedKeyCheck(orm, declaredSql, queries, summaries, protocols));
        this.crossFile = new CrossFileChecker(
                orm, paths, writes, pathCheck, unreadCode, jobStarts, workerCalls, proofs.faults(), followsPaths);
        this.files = new EvaluatedFiles(program, sql, fileChecker, crossFile::needsEveryFile);
        this.advice = new EpochAdvice(facts, declarations);
        this.details = new FindingDetails(program, files, pathCheck, jobStarts);
        this.suppressions = suppressions;
    }

    /** Creates the checker of the Maven plugin, which applies {@code @SuppressWarnings} itself. */
    static JavaChecker inProject(
            Module sources, Declarations declarations, SqlChecker checker, Surroundings surroundings, LocalDate today) {
        return new JavaChecker(sources, declarations, checker, surroundings, today, true, true);
    }

    /** Returns the findings of a file in source order. */
    public CheckResult check(SourceFile file) {
        collectProtocols();
        if (!program.declarations().isEmpty()) {
            return Diagnostics.evaluatesAll() ? checkEveryMember(file) : withAssumptions(file, this::checkSelected);
        }
        // UnmediatedEffect is the only rule that needs no table, and it applies only to handlers.
        if (!file.text().contains("FencedHandler")) {
            return CheckResult.empty();
        }
        return Results.filter(checkWhole(file), each -> each.rule() == Rule.UnmediatedEffect, site -> false);
    }

    /**
     * Returns the same as {@link #check}, but slowly: it also evaluates the members that cannot write. For diagnosis.
     */
    public CheckResult checkEveryMember(SourceFile file) {
        collectProtocols();
        return withAssumptions(file, this::checkWhole);
    }

    /** Skips the files outside a focus. Call it before any file is checked. */
    public void limitTo(Focus focus) {
        files.limitTo(focus);
    }

    /** Returns the focus for a further check of some members. Call it after all files have been checked. */
    public Focus focusOn(List<Member> members) {
        return writes.storedIfKnown()
                .map(stored -> files.focusOn(members, stored))
                .orElse(Focus.NONE);
    }

    /** Returns what a checker of one module must leave to the check of the whole build. */
    public OtherModules otherModules() {
        return new OtherModules(program.proofs().model(), program.declarations());
    }

    JobSurvey survey() {
        return new JobSurvey(program.orm(), paths);
    }

    /** Returns the entry points in the files that have been checked. */
    List<EntryPoint> entryPoints() {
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
