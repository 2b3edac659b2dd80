package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.claimcheck.CallStack;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.ComparisonJudge;
import dev.fencing.java.claims.transactions.rows.RowSource;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the claim checks that compare an epoch in Java, for each method that begins a transaction with one. The rules
 * judge their conditions and the origins of their epochs, so a proof may rely only on those that are listed here.
 *
 * <pre>{@code
 * Job job = jobs.lock(claim.id());
 * if (job.epoch != claim.epoch()) return;   // SELECT 1 … WHERE id = ? AND epoch = :epoch FOR UPDATE
 * }</pre>
 *
 * <p>A comparison that the {@link ComparisonSearch} has missed is therefore no check, and the writes behind it are
 * reported.
 */
public final class ClaimChecksInJava implements ComparisonJudge {

    private final TransactionModel model;
    private final Prover prover;
    private final Map<Member, ComparisonSearch> searches = new LinkedHashMap<>();
    private @Nullable Set<Member> above;

    /** The model and the prover are created here, because they need the list that their own runs produce. */
    ClaimChecksInJava(CallGraph graph, ExecutedSql sql) {
        this.model = new TransactionModel(graph, sql, this::areReachedFrom);
        this.prover = new Prover(model, this);
    }

    Prover prover() {
        return prover;
    }

    /** Returns the locking queries that the checks of a method stand for, each with the expression that leads to it. */
    public Map<RowStatement, Span> in(Member member) {
        return search(member).map(ComparisonSearch::statements).orElse(Map.of());
    }

    /** Whether a method leads to a lock after which the epoch is compared, rightly or not. */
    public boolean areReachedFrom(Member member) {
        return above().contains(member);
    }

    /** Whether a method compares the epoch of an argument, or of its receiver. */
    boolean compares(Member member, int position) {
        return search(member).filter(each -> each.comparesOperand(position)).isPresent();
    }

    @Override
    public boolean judgesEpoch(CallStack stack, ClaimKeys keys, Comparison comparison, TrackedValue epoch) {
        return stack.active().stream()
                .flatMap(each -> search(each).stream())
                .anyMatch(each -> each.hasJudgedEpoch(comparison));
    }

    @Override
    public boolean judgesCondition(CallStack stack, RowSource source, LockedRow row) {
        Set<String> tests = source.tests(row).collect(Collectors.toSet());
        return stack.active().stream()
                .flatMap(each -> search(each).stream())
                .anyMatch(each -> each.hasCondition(source.at(), tests));
    }

    private Optional<ComparisonSearch> search(Member member) {
        return areReachedFrom(member) ? Optional.ofNullable(searches.get(member)) : Optional.empty();
    }

    private Set<Member> above() {
        if (above == null) {
            // The searches themselves rely on no such check.
            above = Set.of();
            if (model.sql().hasClaimTables()) {
                searchAll();
                above = model.links().above(searches.values().stream().flatMap(ComparisonSearch::lockingMethods));
            }
        }
        return above;
    }

    /**
     * Skips the methods that reach a lock only through isolated methods whose searches have found all. Such a lock ends
     * before the caller goes on, so the caller has no check of its own. No check may be lost here, because the rules
     * report a weak one only if it is listed.
     */
    private void searchAll() {
        List<Member> candidates = model.graph()
                .members()
                .filter(each -> Budget.separately(() -> mayHaveCheck(each)).orElse(false))
                .toList();
        Stream<Member> locks = model.below(candidates, Effect.LOCKS_KEY).stream()
                .filter(each -> model.effects().hasItself(each, Effect.LOCKS_KEY));
        Set<Member> isolated =
                candidates.stream().filter(model.isolation()::isIsolated).collect(Collectors.toSet());
        Set<Member> open = model.links()
                .above(
                        locks,
                        each -> !isolated.contains(each) || !searchIn(each).hasFoundAll());
        candidates.stream().filter(open::contains).forEach(this::searchIn);
    }

    private ComparisonSearch searchIn(Member member) {
        return searches.computeIfAbsent(member, key -> ComparisonSearch.in(member, prover));
    }

    private boolean mayHaveCheck(Member member) {
        if (!member.hasSourceBody() || model.claims(member)) {
            return false;
        }
        boolean hasClaim = model.claimMethods().isGivenClaim(member)
                || model.claimMethods().areReachedFrom(member);
        return (hasClaim || model.assumptions().mayCover(Premise.SAME_JOB))
                && model.mayBegin(member)
                && model.has(member, Effect.LOCKS_KEY);
    }
}
