package dev.fencing.code;

import dev.fencing.budget.Diagnostics;
import dev.fencing.code.checks.BudgetCheck;
import dev.fencing.code.checks.ClaimEntityCheck;
import dev.fencing.code.checks.EvaluatedMember;
import dev.fencing.code.checks.FileEvaluator;
import dev.fencing.code.checks.JobCalls;
import dev.fencing.code.checks.JobStartCheck;
import dev.fencing.code.checks.MemberChecker;
import dev.fencing.code.checks.Suppressions;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.Demand;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.summary.WriteClassifier;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.InternalAccess;
import dev.fencing.rule.Rule;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.check.UpdateCountRules;
import dev.fencing.table.Declarations;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks Java source files in the context of their module. */
public final class JavaChecker {

    private final ProgramIndex module;
    private final Declarations declarations;
    private final SqlChecker checker;
    private final EntityQueries queries;
    private final MethodSummaries summaries;
    private final Demand demand;
    private final OrmAnalysis orm;
    private final JobCalls jobCalls;
    private final JobStartCheck jobStarts;
    private final ClaimEntityCheck claimEntities;
    private final LocalDate today;
    private final boolean suppressions;
    private final Set<String> answering;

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
        ProgramIndex module = sources.index();
        this.answering = Set.copyOf(answering);
        this.module = module;
        this.declarations = declarations;
        this.checker = InternalAccess.engine(checker);
        this.queries = EntityQueries.of(Entities.of(module), declarations, today);
        this.summaries = new MethodSummaries(
                module,
                new WriteClassifier(
                        module.sql(),
                        new UpdateCountRules(declarations),
                        new UpdateCountRules(queries.declarations())));
        this.demand = new Demand(module, summaries, answering, declarations);
        this.orm = new OrmAnalysis(module, declarations);
        this.jobCalls = new JobCalls(orm, summaries);
        this.jobStarts = new JobStartCheck(orm);
        this.claimEntities = new ClaimEntityCheck(module, declarations);
        this.today = today;
        this.suppressions = suppressions;
    }

    /** Returns the findings of a file in source order. */
    public CheckResult check(SourceFile file) {
        if (!declarations.isEmpty()) {
            if (Diagnostics.evaluatesAll()) {
                return checkEveryMember(file);
            }
            // Entity changes and calls from jobs are found without evaluating any member.
            return demand.in(file)
                    .or(() -> jobCalls.isNeeded() || jobStarts.isNeeded() || claimEntities.isNeeded()
                            ? Optional.of(member -> false)
                            : Optional.empty())
                    .map(members -> analyse(file, members))
                    .orElseGet(CheckResult::empty);
        }
        // UnmediatedEffect is the only rule that needs no table, and it applies only to handlers.
        if (!file.text().contains("FencedHandler")) {
            return CheckResult.empty();
        }
        return new CheckResult(
                checkEveryMember(file).findings().stream()
                        .filter(each -> each.rule() == Rule.UnmediatedEffect)
                        .toList(),
                List.of());
    }

    /**
     * Returns the same as {@link #check}, but slowly: it also evaluates the members that cannot write. For diagnosis.
     */
    public CheckResult checkEveryMember(SourceFile file) {
        return analyse(file, member -> true);
    }

    private CheckResult analyse(SourceFile file, Predicate<Span> members) {
        return checker.acrossStatements(sql -> analyse(file, members, sql));
    }

    private CheckResult analyse(SourceFile file, Predicate<Span> members, SqlChecker sql) {
        FileEvaluator evaluator = new FileEvaluator(module, file, declarations, today, answering, members);
        List<EvaluatedMember> evaluated = evaluator.read();
        MemberChecker rules = new MemberChecker(module, file, declarations, sql, queries, summaries, orm, today);
        evaluated.forEach(
                member -> member.budget().attempt(() -> member.bodies().forEach(rules::check)));
        List<MethodState> bodies = evaluated.stream()
                .filter(member -> !member.budget().isExhausted())
                .flatMap(member -> member.bodies().stream())
                .toList();
        rules.checkFile(bodies);
        jobCalls.check(file, bodies, rules.found());
        jobStarts.check(file, rules.found());
        claimEntities.check(file, bodies, rules.found());
        evaluated.forEach(new BudgetCheck(demand, rules.found())::check);
        Diagnostics.record(() -> evaluated.stream()
                .filter(EvaluatedMember::hasCode)
                .map(member -> Diagnostics.line(member.name(), member.budget()))
                .collect(Collectors.joining()));
        CheckResult result = rules.found().result(evaluator.allowances());
        return suppressions ? Suppressions.in(file).apply(result) : result;
    }
}
