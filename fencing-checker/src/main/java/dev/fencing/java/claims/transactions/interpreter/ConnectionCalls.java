package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Position;
import java.util.Optional;
import java.util.Set;

/**
 * Evaluates the calls that open and close connections, and that begin and end a transaction by hand.
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * if (complete(connection, job) == 0) return;
 * connection.commit();
 * insertInvoice(connection, job);   // in the next transaction, which has no check
 * }</pre>
 *
 * <p>A transaction begins only on a connection that is known. A commit counts for all of them, because two objects may
 * stand for one connection. Closing a known connection counts as a commit of that one.
 */
record ConnectionCalls(Interpreter run) {

    /** The claims that were held when a savepoint was set. */
    private record Savepoint(ConnectionId connection, Set<ClaimId> held) {}

    /** Evaluates a call of a library, if it is one of those. */
    Optional<State.Result> call(Invocation call, State state) {
        Frame frame = call.frame();
        String owner = call.owner();
        ConnectionId connection = call.receiver().connection();
        if (StatementApis.returnsThreadConnection(owner, call.name())) {
            boolean joins = call.call().arguments().stream()
                    .allMatch(pool -> run.model.spring().wiring().isOwnPool(frame.member(), pool));
            ConnectionId lent = joins ? lent(call, frame.scope().thread(), state) : ConnectionId.UNKNOWN;
            run.failures.ofLibrary(call, state, state);
            return Optional.of(
                    (lent.keepsSession() ? forget(state, lent, frame) : state).giving(TrackedValue.on(lent)));
        } else if (SpringTransactions.returnsStatus(owner, call.name())) {
            return Optional.of(
                    state.giving(TrackedValue.on(frame.scope().aspect().or(ConnectionId.UNKNOWN))));
        } else if (StatementApis.releasesThreadConnection(owner, call.name())) {
            ConnectionId released = call.arguments().isEmpty()
                    ? ConnectionId.UNKNOWN
                    : call.arguments().get(0).connection();
            State after = released.keepsSession()
                    ? closed(state, released, Gap.mayCommit("releasing the connection in " + frame.name()))
                    : state;
            return Optional.of(after.giving(TrackedValue.UNKNOWN));
        } else if (StatementApis.setsSavepoint(call.name())
                && state.on(connection).isPresent()
                && run.model.assumptions().mayCover(Premise.SAME_TRANSACTION)) {
            run.failures.ofLibrary(call, state, state);
            return state.on(connection)
                    .map(open -> state.giving(TrackedValue.UNKNOWN.holding(new Savepoint(connection, open.held()))));
        } else if (call.name().equals("setRollbackOnly")) {
            return Optional.of(
                    state.update(connection, Transaction::markedForRollback).giving(TrackedValue.UNKNOWN));
        } else if (connection.isNone() && StatementApis.opensConnection(owner, call.name())) {
            run.failures.ofLibrary(call, state, state);
            ConnectionId opened = ConnectionId.ofSession(run.stack.place(frame, call.span()));
            return Optional.of(forget(state, opened, frame).giving(TrackedValue.on(opened)));
        } else if (run.model.sql().controls(frame.body(), call.call())
                || (call.name().equals("close") && StatementApis.keepsConnection(owner))) {
            State after = control(call, run.detached.escape(frame, call.arguments(), state));
            run.failures.ofLibrary(call, after, after);
            return Optional.of(after.giving(call.name().equals("begin") ? call.receiver() : TrackedValue.UNKNOWN));
        }
        return Optional.empty();
    }

    /** Outside its own transactions, Spring takes a new connection for each call, which no template shares. */
    ConnectionId lent(Invocation call, ConnectionId connection, State state) {
        return connection.equals(call.frame().scope().thread())
                        && state.on(connection).isEmpty()
                ? ConnectionId.ofSession(run.stack.place(call.frame(), call.span()))
                : connection;
    }

    /** Makes room for a new connection, from the place that has opened one before. */
    State forget(State state, ConnectionId connection, Frame frame) {
        return run.ends
                .commit(state, connection, Gap.mayCommit("a connection that " + frame.name() + " leaves open"))
                .disconnect(connection);
    }

    private State control(Invocation call, State state) {
        ConnectionId connection = call.receiver().connection();
        TrackedConstant argument = call.arguments().isEmpty()
                ? TrackedConstant.UNKNOWN
                : call.arguments().get(0).constant();
        Gap fault =
                Gap.mayCommit(call.name() + "(" + (argument.isBoolean() ? argument.equals(TrackedConstant.TRUE) : "")
                        + ") in " + call.frame().name());
        // The transaction of an entity manager, say, is not that of the connection from which it was taken.
        boolean isKnown = !connection.isNone() && StatementApis.keepsConnection(call.owner());
        Optional<Transaction> open = isKnown ? state.on(connection) : Optional.empty();
        if (isKnown
                && (call.name().equals("begin")
                        || (call.name().equals("setAutoCommit") && argument.equals(TrackedConstant.FALSE)))) {
            return open.isPresent()
                    ? state
                    : state.with(
                            connection,
                            Optional.of(Transaction.begin(!call.name().equals("begin"))));
        } else if (StatementApis.undoesPart(call.name(), call.arguments().size())) {
            return call.arguments().stream()
                    .map(TrackedValue::object)
                    .filter(Savepoint.class::isInstance)
                    .map(Savepoint.class::cast)
                    .findFirst()
                    .flatMap(mark -> backTo(mark.held(), mark.connection(), call.position(), state))
                    .orElseGet(() -> state.updateAll(Transaction::partlyUndone));
        }
        Optional<Transaction> next = open.filter(
                        each -> each.manual() && Set.of("commit", "rollback").contains(call.name()))
                .map(any -> Transaction.begin(true));
        State rest = open.isPresent() && call.name().equals("rollback") ? state.rolledBack(connection) : state;
        if (isKnown && call.name().equals("close")) {
            return closed(rest, connection, fault);
        }
        // Two objects may stand for one connection, so the call may end any transaction.
        State ended = run.ends.mayCommit(rest, fault);
        for (ConnectionId each :
                isKnown ? Set.of(connection) : ended.transactions().keySet()) {
            ended = run.ends.commit(ended, each, fault);
        }
        return ended.with(connection, next);
    }

    /**
     * Returns the state after a rollback to a savepoint that follows all claim checks, if the user assumes that their
     * locks remain.
     */
    Optional<State> backTo(Set<ClaimId> held, ConnectionId connection, Position at, State state) {
        return state.on(connection)
                .filter(open -> !held.isEmpty()
                        && held.containsAll(open.held())
                        && !open.rollbackOnly()
                        && run.model.assumes(
                                Premise.SAME_TRANSACTION,
                                at,
                                "a failure undoes only the work after the savepoint, and never the whole transaction"))
                .map(open -> state.with(connection, Optional.of(open.check(held))));
    }

    /** Closes a resource. Some pools and drivers commit what is left on a connection. */
    State close(Frame frame, String type, ConnectionId connection, State state) {
        if (StatementApis.keepsConnection(type)) {
            return closed(state, connection, Gap.mayCommit("closing the connection in " + frame.name()));
        }
        return run.model.closers(type).stream().anyMatch(each -> run.model.has(each, Effect.DATABASE))
                ? run.ends.mayCommit(state, Gap.UNFOLLOWED)
                : state;
    }

    private State closed(State state, ConnectionId connection, Gap fault) {
        state.on(connection)
                .ifPresent(each -> each.unchecked().forEach(write -> run.hooks.gaps.fail(write.site(), fault)));
        return state.with(connection, Optional.empty());
    }
}
