package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.claimcheck.CallStack;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.interpreter.Goal;
import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.KeyFields;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.ComparisonJudge;
import dev.fencing.java.claims.transactions.rows.ComparisonListener;
import dev.fencing.java.claims.transactions.rows.RowListener;
import dev.fencing.java.claims.transactions.rows.RowSource;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.RowLock;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the claim checks in Java below one method, for {@link ClaimChecksInJava}.
 *
 * <pre>{@code
 * if (job.epoch != claim.epoch()) return;      // listed, if claim is a parameter or comes from a claim method
 * if (job.epoch != jobs.epochOf(id)) return;   // a stale worker passes too
 * }</pre>
 *
 * <p>The rules follow an epoch only from those two origins. So a comparison counts only if it has one of them on every
 * path, and if the search has finished.
 */
final class ComparisonSearch implements Goal, RowListener, ComparisonJudge, ComparisonListener {

    private record Condition(Position lock, Set<String> tests) {}

    private final TransactionModel model;

    /** Whether the epoch of each comparison always comes from a parameter or a claim method. */
    private final Map<Comparison, Boolean> comparisons = new HashMap<>();

    private final Set<Condition> conditions = new HashSet<>();
    private final Map<RowStatement, Span> statements = new LinkedHashMap<>();
    private final Set<Integer> operands = new HashSet<>();
    private final Set<Integer> claimed = new HashSet<>();
    private final Set<Identity.Step> read = new HashSet<>();
    private final Set<Identity.Step> assigned = new HashSet<>();
    private final Map<Position, Span> roots = new HashMap<>();
    private int restarts;
    private boolean lacksStatus;
    private boolean isComplete;
    private boolean checksInSql;
    private boolean mayWrite;

    private ComparisonSearch(TransactionModel model) {
        this.model = model;
    }

    static ComparisonSearch in(Member member, Prover prover) {
        ComparisonSearch search = new ComparisonSearch(prover.model());
        ProxyPassage proxied =
                prover.model().spring().advice(member).isPresent() ? ProxyPassage.ALWAYS : ProxyPassage.NEVER;
        search.isComplete = prover.run(search, member, proxied);
        search.dropUnused();
        return search;
    }

    /** Returns the locking queries that the checks stand for, each with the expression that leads to it. */
    Map<RowStatement, Span> statements() {
        return statements;
    }

    Stream<Member> lockingMethods() {
        return comparisons.keySet().stream().map(each -> each.lock().member());
    }

    /**
     * Whether a search from a caller could list nothing new below this method. A caller's constants only rule out some
     * of the paths that this search has run. That lists another check only if it rules out a test of the status, so
     * each comparison must count already, and each path that commits behind one must fix the status.
     */
    boolean hasFoundAll() {
        return !statements.isEmpty()
                && !lacksStatus
                && comparisons.keySet().stream().allMatch(this::hasJudgedEpoch);
    }

    boolean comparesOperand(int position) {
        return operands.contains(position);
    }

    /**
     * Whether a comparison is always with an epoch whose origin the rules judge, and which nothing assigns on the way.
     */
    boolean hasJudgedEpoch(Comparison comparison) {
        return isComplete && Collections.disjoint(read, assigned) && comparisons.getOrDefault(comparison, false);
    }

    /** Whether a listed check of a lock has no other tests than these. */
    boolean hasCondition(Position lock, Set<String> tests) {
        return conditions.stream().anyMatch(each -> each.lock().equals(lock) && tests.containsAll(each.tests()));
    }

    /**
     * A comparison that only informs, as beside a check in SQL, is no step of the protocol. No proof relies on it then.
     */
    private void dropUnused() {
        if (!mayWrite
                || (checksInSql
                        && conditions.stream().allMatch(each -> each.tests().size() == 1))) {
            restart();
        }
    }

    @Override
    public State.Result answered(StatementInRun statement, Set<ClaimId> checked, State.Result result) {
        checksInSql |= !checked.isEmpty();
        mayWrite |= statement.texts().stream().noneMatch(each -> each.role().readsClaims());
        return result;
    }

    @Override
    public void handedOver(Invocation call) {
        mayWrite |= (!call.body().syntax().isUsed(call.call())
                        && !call.body().types().callees().logs(call.call()))
                || call.targets().stream().anyMatch(each -> model.has(each, Effect.DATABASE));
    }

    @Override
    public void skipsStatusTest() {
        lacksStatus = true;
    }

    @Override
    public void restart() {
        restarts++;
        lacksStatus = false;
        conditions.clear();
        statements.clear();
    }

    @Override
    public int revision() {
        return restarts + read.size() + claimed.size() + Collections.frequency(comparisons.values(), false);
    }

    @Override
    public boolean isReachedFrom(Member member) {
        return model.has(member, Effect.LOCKS_KEY) || KeyFields.mayAssign(member, read);
    }

    /** It must see every check on which a proof may rely. */
    @Override
    public Optional<Set<Doubt>> assumed() {
        return Optional.of(new HashSet<>());
    }

    @Override
    public State.Result claimed(State.Result result) {
        result.value().identity().ifPresent(each -> claimed.add(each.origin()));
        return result;
    }

    @Override
    public void assigned(KnownField field) {
        assigned.add(Identity.Step.of(field));
        mayWrite = true;
    }

    @Override
    public boolean judgesEpoch(CallStack stack, ClaimKeys keys, Comparison comparison, TrackedValue epoch) {
        Optional<Integer> origin =
                epoch.identity().map(each -> each.collection().orElse(each).origin());
        Optional<Integer> operand = origin.flatMap(keys::positionOf);
        boolean isKnown = epoch.epoch()
                && (operand.isPresent() || origin.filter(claimed::contains).isPresent());
        if (isKnown) {
            operand.ifPresent(operands::add);
        }
        epoch.identity().ifPresent(each -> read.addAll(each.path()));
        return comparisons.merge(comparison, isKnown, Boolean::logicalAnd);
    }

    @Override
    public void compared(Frame frame, Expression test, ClaimTable table, TrackedValue epoch, State state) {
        roots.put(new Position(frame.member(), test.span()), frame.root(test));
    }

    @Override
    public boolean judgesCondition(CallStack stack, RowSource source, LockedRow row) {
        lacksStatus |= row.status().isEmpty();
        conditions.add(new Condition(source.at(), source.tests(row).collect(Collectors.toSet())));
        statements.putIfAbsent(
                new RowStatement(
                        "SELECT 1 FROM " + source.target() + source.where(row) + " FOR UPDATE",
                        source.mapping().namesEntity(),
                        RowLock.NONE,
                        RowStatement.Role.OTHER,
                        source.at(),
                        Optional.empty()),
                row.all(LockedRow.Compared.class)
                        .map(each -> Objects.requireNonNull(roots.get(each.at())))
                        .min(Comparator.comparingInt(Span::start))
                        .orElseThrow());
        return true;
    }
}
