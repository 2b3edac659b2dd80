package dev.fencing.code;

import dev.fencing.budget.Diagnostics;
import dev.fencing.code.checks.BudgetCheck;
import dev.fencing.code.checks.FileEvaluator;
import dev.fencing.code.checks.MemberChecker;
import dev.fencing.code.checks.claims.ClaimEntityCheck;
import dev.fencing.code.checks.claims.EpochAdvice;
import dev.fencing.code.checks.claims.LockedQueryCheck;
import dev.fencing.code.checks.claims.RepeatedKeyCheck;
import dev.fencing.code.checks.claims.RowStatementCheck;
import dev.fencing.code.checks.claims.TicketFinders;
import dev.fencing.code.checks.claims.WorkerCallCheck;
import dev.fencing.code.checks.entities.OrmRules;
import dev.fencing.code.checks.file.DeclaredSql;
import dev.fencing.code.checks.file.EvaluatedMember;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.checks.file.FileWrites;
import dev.fencing.code.checks.file.Suppressions;
import dev.fencing.code.checks.former.FormerPlaces;
import dev.fencing.code.checks.former.FormerWrappers;
import dev.fencing.code.checks.jobs.JobStartCheck;
import dev.fencing.code.checks.paths.PathCheck;
import dev.fencing.code.checks.paths.UnreadCodeCheck;
import dev.fencing.code.checks.sql.EpochOrigins;
import dev.fencing.code.commit.CheckedWrites;
import dev.fencing.code.commit.OtherModules;
import dev.fencing.code.commit.TransactionModel;
import dev.fencing.code.commit.WorkerFaults;
import dev.fencing.code.counters.SharedCounters;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.paths.CodeSummaries;
import dev.fencing.code.paths.DeclaredWrites;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.StoredStatements;
import dev.fencing.code.paths.UnexplainedCalls;
import dev.fencing.code.paths.Write;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.View;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.Demand;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.survey.JobSurvey;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.CallPaths;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.CodeSummary;
import dev.fencing.rule.EntryPoint;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.Finding;
import dev.fencing.rule.InternalAccess;
import dev.fencing.rule.NamedWrite;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.context.Protocols;
import dev.fencing.rule.result.Results;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks Java source files in the context of their module.
 *
 * <p>Released API: keep its name, package and public members.
 */
public final class JavaChecker {

    /** The result of the checks that need no other file's writes. */
    private record Local(FileFindings findings, List<Allowance> allowances, boolean callsOtherModule) {}

    private final ProgramIndex module;
    private final Declarations declarations;
    private final SqlChecker checker;
    private final Protocols protocols;

    /** Whether the statements of the claim tables are still to be collected, because no caller does that. */
    private boolean mustCollect;

    private final EntityQueries queries;
    private final MethodSummaries summaries;
    private final TransactionModel transactions;
    private final Demand demand;
    private final OrmAnalysis orm;
    private final PathCheck pathCheck;
    private final Paths paths;
    private final CheckedWrites checkedWrites;
    private final DeclaredWrites declaredWrites;
    private final UnexplainedCalls unexplained;
    private final boolean followsPaths;
    private final JobStartCheck jobStarts;
    private final ClaimEntityCheck claimEntities;
    private final WorkerCallCheck workerCalls;
    private final WorkerFaults workerFaults;
    private final RepeatedKeyCheck repeatedKeys;
    private final LockedQueryCheck lockedQueries;
    private final UnreadCodeCheck unreadCode;
    private final EpochAdvice advice;
    private final LocalDate today;
    private final boolean suppressions;
    private final Set<String> answering;
    private final List<NamedWrite> named;
    private @Nullable StoredStatements stored;

    /** Why the writes of a file could not be collected, by its path. */
    private final Map<String, Throwable> failures = new HashMap<>();

    /** The writes of each file that do not depend on their paths. */
    private final Map<String, List<WriteSite>> listed = new HashMap<>();

    private final Map<String, List<SqlSource>> mapperSql;

    /** A file is evaluated when it is checked or when a path leads into it, whichever comes first. */
    private final IdentityHashMap<SourceFile, Local> pending = new IdentityHashMap<>();

    private final IdentityHashMap<SourceFile, FileWrites> writes = new IdentityHashMap<>();
    private final Map<String, List<EntryPoint>> entryPoints = new TreeMap<>();

    /**
     * Creates a checker without schema information.
     *
     * @param today the date used to expire allowances
     * @param suppressions whether the checker applies {@code @SuppressWarnings} instead of leaving it to the caller
     */
    public JavaChecker(Module module, Declarations declarations, LocalDate today, boolean suppressions) {
        this(module, declarations, new FenceChecker(declarations, today), today, suppressions, Set.of());
    }

    /**
     * Creates a checker that also knows the project's other files.
     *
     * @param checker checks the SQL that is found; it may know a schema
     * @param answering the qualified names of the mapper methods whose update count must be tested
     */
    public JavaChecker(
            Module sources,
            Declarations declarations,
            FenceChecker checker,
            LocalDate today,
            boolean suppressions,
            Set<String> answering) {
        this(
                sources,
                declarations,
                checker,
                new Surroundings(answering, Map.of(), Map.of(), Set.of(), List.of(), Set.of()),
                today,
                suppressions,
                false);
    }

    private JavaChecker(
            Module sources,
            Declarations declarations,
            FenceChecker checker,
            Surroundings surroundings,
            LocalDate today,
            boolean suppressions,
            boolean seesBuild) {
        ProgramIndex module = sources.index();
        (seesBuild ? View.WHOLE_BUILD : View.ONE_MODULE).applyTo(module);
        EpochTypes.of(module).declare(declarations);
        EpochTypes.of(module).declareMappers(surroundings.mapperSql().keySet());
        this.answering = surroundings.answering();
        this.named = surroundings.named();
        this.mapperSql = surroundings.mapperSql();
        this.module = module;
        this.declarations = declarations;
        Optional<Protocols> shared = InternalAccess.engine(checker).protocols();
        this.protocols = shared.orElseGet(() -> new Protocols(declarations, !seesBuild));
        this.mustCollect = shared.isEmpty() && !declarations.claims().isEmpty();
        this.checker = InternalAccess.engine(checker)
                .addingTo(protocols)
                .withCounters(SharedCounters.in(module, declarations));
        this.queries =
                EntityQueries.of(Entities.of(module), declarations, this.checker.indirect(), this.checker, today);
        DeclaredSql declaredSql = new DeclaredSql(module, mapperSql, surroundings.unreliable());
        new TicketFinders(declaredSql, queries.declarations()).declare();
        MethodAnalyses analyses = MethodAnalyses.of(declaredSql, declarations, queries.declarations(), protocols);
        this.summaries = analyses.summaries();
        this.transactions = analyses.transactions();

        this.demand = new Demand(module, summaries, answering, declarations);
        this.orm = new OrmAnalysis(module, declarations, this.checker.indirect(), surroundings.otherFiles());
        this.declaredWrites = new DeclaredWrites(orm, surroundings.statements(), mapperSql, queries);
        this.checkedWrites = new CheckedWrites(
                transactions, declarations, this::writesOf, this::reachesWrite, declaredWrites::compiledCandidates);
        this.unexplained = new UnexplainedCalls(orm, mapperSql.keySet());
        this.followsPaths =
                orm.isNeeded() || module.files().stream().anyMatch(file -> SourceText.contains(file, "NonJobWriter"));
        this.paths = new Paths(orm, new OrmRules(orm), this::writesOf, this::writing, this::allows, checkedWrites);
        this.pathCheck = new PathCheck(orm, paths, checkedWrites, followsPaths, seesBuild);
        this.unreadCode = new UnreadCodeCheck(orm.graph(), paths, demand);
        this.jobStarts = new JobStartCheck(orm, paths);
        this.claimEntities =
                new ClaimEntityCheck(module, declarations, mapperSql.keySet(), protocols, analyses.heldRows());
        this.lockedQueries = new LockedQueryCheck(declaredSql, queries);
        this.workerCalls = new WorkerCallCheck(declaredSql, declarations, queries, summaries, claimEntities.changes());
        this.workerFaults = analyses.faults();
        this.repeatedKeys = new RepeatedKeyCheck(orm, declaredSql, queries, summaries, protocols);
        this.advice = new EpochAdvice(declaredSql, declarations, summaries, transactions);
        this.today = today;
        this.suppressions = suppressions;
    }

    /** Creates the checker of the Maven plugin, which applies {@code @SuppressWarnings} itself. */
    static JavaChecker inProject(
            Module sources,
            Declarations declarations,
            FenceChecker checker,
            Surroundings surroundings,
            LocalDate today) {
        return new JavaChecker(sources, declarations, checker, surroundings, today, true, true);
    }

    /** Returns the findings of a file in source order. */
    public CheckResult check(SourceFile file) {
        collectProtocols();
        if (!declarations.isEmpty()) {
            if (Diagnostics.evaluatesAll()) {
                return checkEveryMember(file);
            }
            return Optional.ofNullable(pending.remove(file))
                    .or(() -> selected(file).map(members -> evaluate(file, members)))
                    .map(local -> finish(file, local))
                    .orElseGet(CheckResult::empty);
        }
        // UnmediatedEffect is the only rule that needs no table, and it applies only to handlers.
        if (!file.text().contains("FencedHandler")) {
            return CheckResult.empty();
        }
        return Results.filter(checkEveryMember(file), each -> each.rule() == Rule.UnmediatedEffect, site -> false);
    }

    /**
     * Returns the same as {@link #check}, but slowly: it also evaluates the members that cannot write. For diagnosis.
     */
    public CheckResult checkEveryMember(SourceFile file) {
        collectProtocols();
        return finish(file, evaluate(file, member -> true));
    }

    /** javac asks for one file at a time, but a statement of a claim table is judged with those of all files. */
    private void collectProtocols() {
        if (!mustCollect) {
            return;
        }
        mustCollect = false;
        Map<String, String> texts = new HashMap<>();
        module.files().forEach(file -> texts.put(file.path(), file.text()));
        protocols.locateBy((path, offset) -> 1
                + (int) texts.getOrDefault(path, "")
                        .chars()
                        .limit(offset)
                        .filter(c -> c == '\n')
                        .count());
        for (SourceFile file : module.files()) {
            try {
                selected(file).ifPresent(members -> pending.put(file, evaluate(file, members)));
            } catch (RuntimeException | StackOverflowError e) {
                // It is thrown again when this file is checked.
                protocols.addUnread(Optional.empty(), file.path());
            }
        }
        if (protocols.settle()) {
            pending.clear();
            writes.clear();
        }
    }

    OtherModules otherModules() {
        return new OtherModules(transactions, declarations);
    }

    JobSurvey survey() {
        return new JobSurvey(orm, paths);
    }

    /** Returns the entry points in the files that have been checked. */
    List<EntryPoint> entryPoints() {
        return entryPoints.values().stream().flatMap(List::stream).toList();
    }

    /** Entity changes and the paths to other files' writes are found without evaluating any member. */
    private Optional<Predicate<Span>> selected(SourceFile file) {
        // No SQL shows that these methods present an epoch.
        if (!declarations.claims().isEmpty()
                && orm.graph().members(file).stream().anyMatch(transactions.javaChecks()::areReachedFrom)) {
            return Optional.of(member -> true);
        }
        boolean isNeeded = followsPaths || jobStarts.isNeeded() || claimEntities.isNeeded(file);
        return demand.in(file)
                .or(() -> isNeeded || unexplained.mayBeIn(file) ? Optional.of(member -> false) : Optional.empty());
    }

    private CheckResult finish(SourceFile file, Local local) {
        StoredStatements statements = stored();
        Throwable failure = failures.get(file.path());
        if (failure != null) {
            // Even if a second attempt has succeeded, the file's statements were not followed to the code that runs
            // them.
            throw new IllegalStateException(failure);
        }
        if (followsPaths || local.callsOtherModule()) {
            entryPoints.put(file.path(), pathCheck.check(file, local.findings()));
        }
        unreadCode.check(file, local.findings());
        orm.graph().members(file).stream()
                .flatMap(statements::executedIn)
                .forEach(call -> local.findings().withdraw(Rule.UnverifiableSql, call));
        jobStarts.check(file, local.findings());
        workerCalls.check(file, local.findings());
        for (Member member : orm.graph().members(file)) {
            workerFaults
                    .in(member)
                    .forEach(each -> local.findings()
                            .add(member, each.rule(), each.at().span(), each.table(), each.message(), each.fix()));
        }
        EpochOrigins origins = new EpochOrigins(module, file);
        CheckResult result = advice.apply(file, local.findings().result(local.allowances()));
        return Results.map(
                CodeSummaries.of(orm.graph())
                        .addTo(suppressions ? Suppressions.in(file).apply(result) : result, file),
                each -> withJobs(withFormer(withLimit(origins.addTo(each), file), file), file));
    }

    /** Adds what an earlier release reported in the place of a finding, for the baseline. */
    private Finding withFormer(Finding finding, SourceFile file) {
        return Optional.ofNullable(writes.get(file))
                .filter(any -> !declarations.claims().isEmpty())
                .flatMap(each -> each.at(new Span(finding.start(), finding.start())))
                .map(code -> FormerPlaces.withJobs(
                        new FormerWrappers(module).addTo(finding, code.member(), summaries),
                        table -> pathCheck.jobs(code, table)))
                .orElse(finding);
    }

    /** The rules for claim tables learn only that a proof has failed, and not why. */
    private Finding withLimit(Finding finding, SourceFile file) {
        return Optional.ofNullable(writes.get(file))
                .filter(any -> finding.rule() == Rule.UnfencedAcknowledgement || finding.rule() == Rule.UnfencedClaim)
                .flatMap(each -> each.at(new Span(finding.start(), finding.start())))
                .flatMap(code -> transactions.limitIn(code.member()))
                .map(finding::adding)
                .orElse(finding);
    }

    /** Adds the jobs that a finding concerns, unless it has paths that show them. */
    private Finding withJobs(Finding finding, SourceFile file) {
        Optional<Mention> code = Optional.ofNullable(writes.get(file))
                .filter(any -> finding.paths().isEmpty() && finding.code().isPresent())
                .flatMap(each -> each.at(new Span(finding.start(), finding.start())));
        if (code.isEmpty()) {
            return finding;
        }
        Member member = code.get().member();
        CodeSummary summary = finding.code().orElseThrow().calling(jobStarts.bypassedAt(member, finding.start()));
        // A baseline accepts a finding about a table or an epoch only for the jobs that run its code today.
        return finding.in(finding.table()
                .or(() -> Optional.of("").filter(any -> finding.rule() == Rule.EpochNotFromClaim))
                .filter(any -> member.field().isEmpty() || finding.statement().isPresent())
                .map(table -> summary.runBy(pathCheck.jobs(code.get(), table)))
                .orElse(summary));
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

    StoredStatements stored() {
        if (stored == null) {
            Map<Member, List<Write>> found = new LinkedHashMap<>();
            for (SourceFile file : orm.hasTransactionFence() ? module.files() : List.<SourceFile>of()) {
                try {
                    orm.graph().members(file).forEach(member -> found.put(member, foundIn(member)));
                } catch (RuntimeException | StackOverflowError e) {
                    // It must not cost the other files their check, so it is thrown when this one is checked.
                    failures.put(file.path(), e);
                }
            }
            stored = new StoredStatements(orm, found, named, this::allows);
        }
        return stored;
    }

    private boolean reachesWrite(Member member) {
        return paths.mayReach(member);
    }

    private List<Write> writesOf(Member member) {
        List<Write> executed = executedIn(member);
        List<Write> wrapped = declaredWrites.ofWrapper(member, this::writtenIn);
        return wrapped.isEmpty()
                ? executed
                : Stream.concat(executed.stream(), wrapped.stream()).toList();
    }

    private Stream<String> writtenIn(Member member) {
        return Stream.concat(
                executedIn(member).stream()
                        .map(each -> each.reach().table().name().toString()),
                listed.getOrDefault(member.in().file().path(), List.of()).stream()
                        .filter(site -> member.method().span().contains(new Span(site.start(), site.start())))
                        .map(WriteSite::table));
    }

    private List<Write> executedIn(Member member) {
        return stored().in(member, foundIn(member));
    }

    private List<Write> foundIn(Member member) {
        SourceFile file = member.in().file();
        if (!member.isCompiled() && !writes.containsKey(file)) {
            pending.put(file, evaluate(file, selected(file).orElse(any -> false)));
        }
        return declaredWrites.in(
                member,
                Optional.ofNullable(writes.get(file))
                        .map(each -> each.in(member))
                        .orElse(List.of()));
    }

    private Stream<Member> writing() {
        return Stream.concat(
                module.files().stream().flatMap(this::writing),
                declaredWrites
                        .compiledCandidates()
                        .filter(each -> !writesOf(each).isEmpty()));
    }

    private Stream<Member> writing(SourceFile file) {
        List<Member> members = orm.graph().members(file);
        try {
            return members.stream().filter(each -> !writesOf(each).isEmpty()).toList().stream();
        } catch (RuntimeException | StackOverflowError e) {
            // Any of its members may write, so the callers of all of them are searched.
            return members.stream();
        }
    }

    private boolean allows(Member member, FencedTable table, Rule rule) {
        List<Annotation> annotations = orm.graph().annotations(member);
        return Suppressions.cover(annotations, rule)
                || Allowance.in(annotations, member.in(), module, declarations, today).stream()
                        .anyMatch(each -> each.covers(table.name()));
    }

    private Local evaluate(SourceFile file, Predicate<Span> members) {
        return checker.acrossStatements(sql -> evaluate(file, members, sql));
    }

    private Local evaluate(SourceFile file, Predicate<Span> members, SqlChecker sql) {
        FileEvaluator evaluator = new FileEvaluator(module, file, declarations, today, answering, members);
        List<EvaluatedMember> evaluated = evaluator.read();
        if (evaluated.stream().noneMatch(member -> member.budget().isExhausted())) {
            transactions.evaluated(
                    file,
                    evaluated.stream()
                            .flatMap(member -> member.bodies().stream())
                            .toList());
        }
        MemberChecker rules =
                new MemberChecker(module, file, declarations, sql, queries, summaries, orm, mapperSql, today);
        evaluated.forEach(member -> member.budget().attempt(() -> rules.check(member)));
        List<MethodState> bodies = evaluated.stream()
                .filter(member -> !member.budget().isExhausted())
                .flatMap(member -> member.bodies().stream())
                .toList();
        rules.checkFile(bodies, unexplained);
        lockedQueries.check(file, bodies, rules.found());
        RowStatementCheck rows = new RowStatementCheck(module, sql, queries);
        claimEntities.check(file, bodies, () -> MemberChecker.statements(bodies), rows, rules.found());
        if (!declarations.claims().isEmpty()) {
            orm.graph()
                    .members(file)
                    .forEach(each -> rows.checkComparisons(each, transactions.javaChecks(), rules.found()));
        }
        repeatedKeys.check(file, bodies, rules.found());
        evaluated.forEach(new BudgetCheck(demand, rules.found())::check);
        Diagnostics.record(() -> evaluated.stream()
                .filter(EvaluatedMember::hasCode)
                .map(member -> Diagnostics.line(member.name(), member.budget()))
                .collect(Collectors.joining()));
        rules.found().withAllowed().forEach(each -> protocols.addIfUnread(each.rule(), each.table(), file.path()));
        writes.put(file, rules.writes());
        listed.put(file.path(), rules.found().sites());
        return new Local(
                rules.found(),
                evaluator.allowances(),
                SourceText.contains(file, "dev.fencing.") && callsOtherModule(bodies));
    }

    private boolean callsOtherModule(List<MethodState> bodies) {
        return bodies.stream()
                .flatMap(MethodSummaries::callees)
                .map(Callee::owner)
                .anyMatch(owner -> module.type(owner).isEmpty() && orm.graph().isApplication(owner));
    }
}
