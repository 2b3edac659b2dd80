package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.interpreter.SiteExecution;
import dev.fencing.java.claims.transactions.interpreter.SiteGoal;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.jobs.spring.TransactionWiring;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Shows, in one run, that a second statement is sent under the locks of a first.
 *
 * <pre>{@code
 * long id = selectReadyForUpdate(connection);
 * connection.commit();
 * take(connection, id);   // the lock has ended
 * }</pre>
 *
 * <p>The lock is followed like a checked claim, so anything that may end the transaction releases it. On every path
 * that has sent the first statement, the second must find it held on the same connection.
 */
final class HeldLockProof implements SiteGoal {

    private static final String FIRST = "first";
    private static final String SECOND = "second";

    private final TransactionModel model;
    private final Member member;
    private final Map<Span, String> roles = new HashMap<>();
    private final boolean onlySession;
    private final Set<Member> chain;
    private final Set<Optional<String>> pools = new HashSet<>();
    private final Set<Optional<String>> managers = new HashSet<>();
    private boolean hasLocked;
    private boolean isMet;
    private boolean runsWithoutLock;
    private boolean hasReachedLimit;

    HeldLockProof(
            TransactionModel model, Member member, Span first, Span second, boolean onlySession, Set<Member> chain) {
        this.model = model;
        this.member = member;
        this.onlySession = onlySession;
        this.chain = chain;
        roles.put(second, SECOND);
        roles.put(first, FIRST);
    }

    /** A run that has not met both statements shows nothing. */
    boolean hasSucceeded() {
        return hasLocked && isMet && !isLost();
    }

    @Override
    public Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> code) {
        if (!body.member().equals(member)) {
            return Set.of();
        }
        return code.flatMap(call -> Optional.ofNullable(roles.get(call.span()))
                        .map(role -> Set.of(new Site(root, member, call.span(), role, false))))
                .orElse(Set.of());
    }

    @Override
    public boolean isReachedFrom(Member other) {
        return chain.contains(other);
    }

    @Override
    public boolean trustsWiring() {
        return true;
    }

    @Override
    public void managedBy(Optional<String> manager) {
        managers.add(manager);
    }

    @Override
    public State execute(SiteExecution execution, State before) {
        ConnectionId connection = execution.connection();
        State state = before;
        for (Site site : execution.sites()) {
            boolean isOwn =
                    execution.frame().member().equals(member) && execution.at().equals(site.at());
            if (site.subject().equals(SECOND)) {
                // A pool may hand out another session after a commit, but a connection keeps its own.
                boolean isHeld = state.on(connection)
                                .filter(each -> each.held().contains(ClaimId.LOCK))
                                .isPresent()
                        || (onlySession && connection.keepsSession());
                isMet = true;
                addPool(execution);
                if (state.marks().stream()
                        .anyMatch(mark -> mark instanceof PathMark.Locked locked
                                && !(isHeld && locked.connection().equals(connection)))) {
                    runsWithoutLock = true;
                }
            } else if (isOwn || execution.roles().stream().anyMatch(StatementRole::locksClaims)) {
                state = state.marked(new PathMark.Locked(connection))
                        .update(connection, each -> each.check(Set.of(ClaimId.LOCK)));
                hasLocked = true;
                addPool(execution);
            }
        }
        return state;
    }

    /** Spring binds one connection of each pool to the thread. */
    private void addPool(SiteExecution execution) {
        Frame frame = execution.frame();
        if (execution.connection().kind() == ConnectionId.Kind.THREAD
                || execution.connection().equals(frame.scope().thread())) {
            frame.syntax().calls().stream()
                    .filter(call -> call.span().equals(execution.at()))
                    .forEach(call -> {
                        Optional<String> pool = PoolTracer.of(model.graph()).otherPool(frame.member(), call);
                        pools.add(pool);
                        // The thread keeps its connection of an unmanaged pool too, but each statement on it commits at
                        // once.
                        runsWithoutLock |= !onlySession && isUnmanaged(frame, call, pool.isPresent());
                    });
        }
    }

    /** Whether every transaction so far is known to be that of another pool than a statement's. */
    private boolean isUnmanaged(Frame frame, Expression.Call call, boolean isOnSecondPool) {
        TransactionWiring wiring = model.spring().wiring();
        // Configuration that is not traced may connect a repository, mapper or entity manager to any pool.
        boolean isOnOwnPool = frame.body().targets(call).isEmpty()
                && !model.jobLoads().isOfJpa(frame.body(), call)
                && !model.sql().declared().isMapper(frame.body().owner(call))
                && wiring.isOwnPool(frame.member(), frame.body().receiver(call));
        Predicate<String> isOfOtherPool =
                name -> isOnSecondPool ? wiring.isOwnManager(name) : isOnOwnPool && wiring.isSecondManager(name);
        return !managers.isEmpty()
                && managers.stream().allMatch(each -> each.filter(isOfOtherPool).isPresent());
    }

    @Override
    public boolean isLost() {
        return runsWithoutLock || hasReachedLimit || pools.size() > 1;
    }

    @Override
    public void giveUp(Span root, Gap limit) {
        model.limitedIn(member, limit);
        hasReachedLimit = true;
    }
}
