package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.claimcheck.FlawListener;
import dev.fencing.java.claims.transactions.claimcheck.GapListener;
import dev.fencing.java.claims.transactions.claimcheck.PairingListener;
import dev.fencing.java.claims.transactions.interpreter.SiteExecution;
import dev.fencing.java.claims.transactions.interpreter.SiteGoal;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What one run of a method finds out about the writes that it reaches.
 *
 * <pre>{@code
 * invoices.insert(first.id());                                        // waits for a check of first
 * if (jobs.complete(second.id(), second.epoch()) == 0) throw lost();  // and is still waiting
 * }</pre>
 *
 * <p>Each write is added to its transaction with all claims from which its values come. It fails if any path may commit
 * it before all of those have been checked. Outside a known transaction it fails at once, because it may commit by
 * itself.
 */
final class CheckedCommitGoal implements SiteGoal, GapListener, FlawListener, PairingListener {

    final Set<Site> met = new HashSet<>();
    final Map<Site, Gap> faults = new HashMap<>();
    final Set<Gap> flaws = new LinkedHashSet<>();
    final Map<Span, Gap> abandoned = new LinkedHashMap<>();

    /** Those of the abandoned expressions below which a mismatch may be hidden. */
    final Map<Span, Gap> undecided = new LinkedHashMap<>();

    final Set<CheckedCommitProof.Mismatch> mismatches = new LinkedHashSet<>();
    final Set<ClaimKeys.Pairing> pairings = new LinkedHashSet<>();
    final Set<Doubt> doubts = new HashSet<>();
    boolean isComplete;

    private final TransactionModel model;
    private final Function<Member, List<PathWrite>> writes;
    private final Predicate<Member> reachesWrite;

    CheckedCommitGoal(
            TransactionModel model, Function<Member, List<PathWrite>> writes, Predicate<Member> reachesWrite) {
        this.model = model;
        this.writes = writes;
        this.reachesWrite = reachesWrite;
    }

    @Override
    public boolean countsClaims() {
        return true;
    }

    @Override
    public void assume(ClaimKeys.Pairing pairing) {
        pairings.add(pairing);
    }

    @Override
    public Optional<Set<Doubt>> assumed() {
        return Optional.of(doubts);
    }

    @Override
    public Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> code) {
        return Set.copyOf(sites(
                root,
                body.member(),
                write -> code.isEmpty()
                        || siteOf(body, write.at()).equals(code.get().span())));
    }

    /** A write may stand at the SQL that a call is given. */
    Span siteOf(TypedBody body, Expression write) {
        boolean isCall = write instanceof Expression.Call
                || write instanceof Expression.Reference
                || Trees.changedBy(write).isPresent();
        return isCall
                ? write.span()
                : body.syntax().consumer(write).map(Expression::span).orElse(write.span());
    }

    List<Site> sites(Span root, Member member, Predicate<PathWrite> wanted) {
        return (reachesWrite.test(member) ? writes.apply(member) : List.<PathWrite>of())
                .stream()
                        .filter(write -> !write.reach().table().hasEpochColumn() && wanted.test(write))
                        .map(write -> new Site(
                                root,
                                member,
                                write.at().span(),
                                write.reach().table().name().toString(),
                                write.reach().managed() && write.sql().isEmpty()))
                        .toList();
    }

    @Override
    public boolean isReachedFrom(Member member) {
        return (reachesWrite.test(member) && !model.claimMethods().startsOwnJob(member))
                || model.has(member, Effect.CHECKS_IN_WRITE);
    }

    @Override
    public State execute(SiteExecution execution, State before) {
        Frame frame = execution.frame();
        findMismatches(frame, execution.root(), execution.at(), execution.values(), execution::roles);
        Set<ClaimId> seen =
                execution.values().has(TrackedValue.Taint.CANDIDATE) ? Set.of(ClaimId.CANDIDATES) : Set.of();
        State state = before;
        for (Site site : execution.sites()) {
            met.add(site);
            if (state.on(execution.connection()).isPresent()) {
                state = state.update(
                        execution.connection(),
                        each -> each.write(site, ClaimId.union(execution.claimsIn(before), seen)));
            } else {
                boolean isElsewhere =
                        !execution.connection().equals(frame.scope().thread())
                                || frame.scope().doubt().isEmpty();
                fail(
                        site,
                        isElsewhere
                                        && state.transactions().keySet().stream()
                                                .anyMatch(each -> !each.equals(ConnectionId.CALLER))
                                ? Gap.OTHER_CONNECTION
                                : frame.scope().doubt().orElse(Gap.NO_TRANSACTION));
            }
        }
        return state;
    }

    /** A helper may execute the SQL that it is given. */
    @Override
    public void handedOver(Invocation call) {
        Frame frame = call.frame();
        if (!call.targets().isEmpty() && model.effects().checksInOwnWrite(frame.member())) {
            findMismatches(
                    frame,
                    frame.root(call.call()),
                    call.span(),
                    TrackedValue.from(call.operands()),
                    () -> model.sql().passedTo(frame.member(), call.span()));
        }
    }

    private void findMismatches(
            Frame frame, Span root, Span at, TrackedValue values, Supplier<List<StatementRole>> roles) {
        if (values.claims().size() > 1) {
            roles.get()
                    .forEach(role -> role.checkedTable()
                            .ifPresent(table -> mismatches.add(new CheckedCommitProof.Mismatch(
                                    root, frame.member(), at, table, Optional.empty()))));
        }
    }

    @Override
    public void fail(Site site, Gap fault) {
        faults.putIfAbsent(site, fault);
    }

    @Override
    public void giveUp(Span root, Gap limit) {
        abandoned.putIfAbsent(root, limit);
        undecided.putIfAbsent(root, limit);
    }

    /**
     * The callee's own proof tells apart the claims that it is given, but cannot know where its other values are from.
     */
    @Override
    public void giveUp(Span root, Gap limit, Invocation call) {
        abandoned.putIfAbsent(root, limit);
        if (!isUnclaimed(call.receiver())
                || !IntStream.range(0, call.arguments().size())
                        .allMatch(i -> isUnclaimed(call.arguments().get(i)) || isWholeClaim(call, i))) {
            undecided.putIfAbsent(root, limit);
        }
    }

    private static boolean isUnclaimed(TrackedValue value) {
        return value.claims().isEmpty() && value.closure().isEmpty();
    }

    private boolean isWholeClaim(Invocation call, int position) {
        TrackedValue value = call.arguments().get(position);
        if (value.claims().size() != 1
                || call.arguments().size() != call.call().arguments().size()) {
            return false;
        }
        boolean isUnchanged = value.exact()
                || call.body().type(call.call().arguments().get(position)).isContainer();
        return isUnchanged
                && value.closure().isEmpty()
                && model.targets(call.body(), call.call()).stream().allMatch(target -> {
                    List<Parameter> parameters = target.method().parameters();
                    TypedBody body = model.graph().body(target);
                    return parameters.size() == call.arguments().size()
                            && model.callee(target).epochs().isEmpty()
                            && model.types().holdsClaims(body.typeOf(parameters.get(position)));
                });
    }

    @Override
    public void flaw(Gap fault) {
        flaws.add(fault);
    }
}
