package dev.fencing.code.commit.goals;

import dev.fencing.code.commit.Position;
import dev.fencing.code.commit.claimcheck.Sent;
import dev.fencing.code.commit.interpreter.ClaimResultListener;
import dev.fencing.code.commit.interpreter.Goal;
import dev.fencing.code.commit.interpreter.StatementListener;
import dev.fencing.code.commit.program.Effect;
import dev.fencing.code.commit.program.TransactionModel;
import dev.fencing.code.commit.rows.ComparisonListener;
import dev.fencing.code.commit.state.ClaimId;
import dev.fencing.code.commit.state.ConnectionId;
import dev.fencing.code.commit.state.Frame;
import dev.fencing.code.commit.state.Invocation;
import dev.fencing.code.commit.state.Mark;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.commit.statements.ExecutedSql;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Expression;
import dev.fencing.rule.Rule;
import dev.fencing.table.ClaimTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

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
 * has rolled back.
 */
final class RolledBackClaims implements Goal, ClaimResultListener, StatementListener, ComparisonListener {

    final List<WorkerFaults.Fault> faults = new ArrayList<>();

    private final TransactionModel model;
    private final Predicate<ClaimTable> repeatsEpochs;
    private final Set<ConnectionId> claiming = new HashSet<>();

    RolledBackClaims(TransactionModel model, Predicate<ClaimTable> repeatsEpochs) {
        this.model = model;
        this.repeatsEpochs = repeatsEpochs;
    }

    @Override
    public boolean isReachedFrom(Member member) {
        return model.claimMethods().withWaitingCallers().contains(member);
    }

    @Override
    public boolean needs(Member callee, State state) {
        return state.marks().contains(new Mark.RolledBack()) && model.has(callee, Effect.CHECKS);
    }

    @Override
    public State.Result claimed(State.Result result) {
        State state = result.state()
                .unmarked(Mark.RolledBack.class::isInstance)
                .replacing(
                        value -> value.has(Tracked.Taint.UNCOMMITTED),
                        value -> value.without(Tracked.Taint.UNCOMMITTED));
        return state.transactions().keySet().stream()
                .filter(claiming::contains)
                .findFirst()
                .map(connection -> state.marked(new Mark.Uncommitted(connection))
                        .giving(result.value().tainted(Set.of(Tracked.Taint.UNCOMMITTED))))
                .orElse(state.giving(result.value()));
    }

    @Override
    public State.Result answered(Sent statement, Set<ClaimId> checked, State.Result result) {
        Invocation call = statement.call();
        if (statement.belongsToClaim()) {
            claiming.add(statement.connection());
            return result;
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
    public void compared(Frame frame, Expression test, ClaimTable table, Tracked epoch, State state) {
        if (state.marks().contains(new Mark.RolledBack())
                && repeatsEpochs.test(table)
                && epoch.has(Tracked.Taint.UNCOMMITTED)) {
            Member first = frame.call().callers().stream()
                    .map(Position::member)
                    .findFirst()
                    .orElse(frame.member());
            faults.add(
                    new WorkerFaults.Fault(
                            Rule.EpochNotFromClaim,
                            new Position(first, frame.root(test)),
                            new Position(frame.member(), test.span()),
                            model.sql().tableOf(table),
                            "This uses the epoch of a claim that may have been rolled back. The next claim of the job gets the same epoch, so a stale worker would change its successor's row.",
                            "Commit the claim in a transaction of its own before the work begins, or take its epoch from a sequence."));
        }
    }
}
