package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.interpreter.Goal;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.rows.ComparisonListener;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.ClaimTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the checks that are given the epoch of a claim which has been rolled back. The next claim gets that epoch too.
 *
 * <pre>{@code
 * try {
 *     tx.executeWithoutResult(status -> work(job[0] = jobs.claim()));
 * } catch (RuntimeException e) {
 *     jobs.fail(job[0].id(), job[0].epoch());   // may find the successor's row
 * }
 * }</pre>
 *
 * <p>Every claim check relies on an epoch being issued once. The result of a claim is marked while its transaction is
 * open, and the mark passes to all that is computed from it. A check with such a value is reported on each path that
 * has rolled back. So is handing it to another thread, which goes on whether or not the transaction commits.
 */
final class RolledBackClaims implements Goal, ComparisonListener {

    final List<WorkerFaults.Fault> faults = new ArrayList<>();

    private final TransactionModel model;
    private final Predicate<ClaimTable> repeatsEpochs;
    private final Set<ConnectionId> claiming = new HashSet<>();
    private final Set<ClaimTable> claimed = new LinkedHashSet<>();
    private boolean letsClaimOut;

    RolledBackClaims(TransactionModel model, Predicate<ClaimTable> repeatsEpochs) {
        this.model = model;
        this.repeatsEpochs = repeatsEpochs;
    }

    /** Whether a value from an uncommitted claim may be returned, thrown or left in a field. */
    boolean letsClaimOut() {
        return letsClaimOut;
    }

    @Override
    public void ended(State.Result end) {
        letsClaimOut |= Stream.concat(
                        Stream.of(end.value()), end.state().values().ofNamedFields())
                .anyMatch(value -> value.has(TrackedValue.Taint.UNCOMMITTED));
    }

    @Override
    public boolean isReachedFrom(Member member) {
        return model.claimMethods().withWaitingCallers().contains(member);
    }

    /** It must see every check on which a proof may rely. */
    @Override
    public Optional<Set<Doubt>> assumed() {
        return Optional.of(new HashSet<>());
    }

    /** A joined value has the taints of both paths, so no fault is lost. */
    @Override
    public boolean mayJoinLoads() {
        return true;
    }

    @Override
    public boolean needs(Member callee, State state) {
        return (state.marks().contains(new PathMark.RolledBack()) || isUncommitted(state))
                && (model.has(callee, Effect.CHECKS) || model.claimMethods().isGivenClaim(callee));
    }

    @Override
    public int revision() {
        return claiming.size() + claimed.size();
    }

    @Override
    public void calling(Invocation call, State state) {
        if (!isUncommitted(state)
                || call.operands().stream().noneMatch(each -> each.has(TrackedValue.Taint.UNCOMMITTED))
                || !startsWorker(call)) {
            return;
        }
        claimed.stream()
                .filter(repeatsEpochs)
                .findFirst()
                .ifPresent(
                        table -> report(
                                call.frame(),
                                call.call(),
                                table,
                                "This hands a claim to another thread before the claim has committed. After a rollback, the next claim of the job gets the same epoch, so a stale worker would change its successor's row."));
    }

    @Override
    public State.Result claimed(State.Result result) {
        State state = result.state()
                .unmarked(PathMark.RolledBack.class::isInstance)
                .replacing(
                        value -> value.has(TrackedValue.Taint.UNCOMMITTED),
                        value -> value.without(TrackedValue.Taint.UNCOMMITTED));
        return state.transactions().keySet().stream()
                .filter(claiming::contains)
                .findFirst()
                .map(connection -> state.marked(new PathMark.Uncommitted(connection))
                        .giving(result.value().tainted(Set.of(TrackedValue.Taint.UNCOMMITTED))))
                .orElse(state.giving(result.value()));
    }

    @Override
    public State.Result answered(StatementInRun statement, Set<ClaimId> checked, State.Result result) {
        Invocation call = statement.call();
        if (statement.belongsToClaim()) {
            claiming.add(statement.connection());
            for (ExecutedSql.Sql text : statement.texts()) {
                text.role().rowWrite().ifPresent(each -> claimed.add(each.table()));
                text.role().rowRead().ifPresent(each -> claimed.add(each.table()));
            }
            // The claim method itself may hand on what its statements return.
            if (isUncommitted(result.state())) {
                return result.with(result.value().tainted(Set.of(TrackedValue.Taint.UNCOMMITTED)));
            }
            return statement.texts().stream().anyMatch(text -> text.role().locksClaims()) ? claimed(result) : result;
        }
        for (ExecutedSql.Sql text : statement.texts()) {
            text.role()
                    .check()
                    .ifPresent(check -> compared(
                            call.frame(),
                            call.call(),
                            check.table(),
                            statement
                                    .values(text, List.of(check.epoch()), result.state())
                                    .get(0),
                            result.state()));
        }
        return result;
    }

    @Override
    public void compared(Frame frame, Expression test, ClaimTable table, TrackedValue epoch, State state) {
        if (state.marks().contains(new PathMark.RolledBack())
                && repeatsEpochs.test(table)
                && epoch.has(TrackedValue.Taint.UNCOMMITTED)) {
            report(
                    frame,
                    test,
                    table,
                    "This uses the epoch of a claim that may have been rolled back. The next claim of the job gets the same epoch, so a stale worker would change its successor's row.");
        }
    }

    /** A callback that may run after the commit keeps the mark, but not the transaction. */
    private static boolean isUncommitted(State state) {
        return state.marks().stream()
                .anyMatch(mark -> mark instanceof PathMark.Uncommitted open
                        && state.on(open.connection()).isPresent());
    }

    /** Whether a call is known to pass its operands to another thread, where a claim may be checked. */
    private boolean startsWorker(Invocation call) {
        Member caller = call.frame().member();
        if (BackgroundWork.handsOverItem(call.owner(), call.name())) {
            return call.frame().syntax().isReference(call.call())
                    || call.call().arguments().stream().map(call.body()::type).anyMatch(model.types()::holdsClaims);
        } else if (new HandOffs(model.graph()).changesThread(call.body(), call.call())) {
            Stream<Member> inClosures = call.closures()
                    .flatMap(task -> model.links().from(task.definedIn().member()).stream()
                            .filter(link ->
                                    task.code().span().contains(link.call().span()))
                            .map(Links.Link::callee));
            Stream<Member> ofTasks =
                    call.frame().syntax().ingredients(call.call()).flatMap(each -> model.calleesAt(caller, each));
            boolean checksItself = call.closures()
                    .anyMatch(task -> model.effects().hasItself(task.definedIn().member(), Effect.CHECKS)
                            && model.reachesDatabase(task.definedIn().body(), task.code()));
            return checksItself || Stream.concat(inClosures, ofTasks).anyMatch(this::checks);
        }
        return model.calleesAt(caller, call.call())
                .filter(callee -> model.spring().advice(callee).isAsynchronous() && checks(callee))
                .anyMatch(callee -> call.targets().contains(callee)
                        ? model.spring().passage(caller, call.call(), callee).mayPass()
                        : FrameworkCalls.of(model.graph()).runsBeforeCommit(callee));
    }

    private boolean checks(Member method) {
        return !model.claims(method) && (model.has(method, Effect.CHECKS) || model.has(method, Effect.CHECKS_IN_WRITE));
    }

    private void report(Frame frame, Expression code, ClaimTable table, String message) {
        Member first = frame.call().callers().stream()
                .map(Position::member)
                .findFirst()
                .orElse(frame.member());
        faults.add(
                new WorkerFaults.Fault(
                        Rule.EpochNotFromClaim,
                        new Position(first, frame.root(code)),
                        new Position(frame.member(), code.span()),
                        model.sql().tableOf(table),
                        message,
                        "Commit the claim in a transaction of its own before the work begins, or take its epoch from a sequence."));
    }
}
