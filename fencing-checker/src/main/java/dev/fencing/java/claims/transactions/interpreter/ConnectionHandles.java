package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.libraries.ConnectionWrappers;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.resolve.StaticType;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows connections, prepared statements and persistence contexts through calls that run no statement.
 *
 * <pre>{@code
 * PreparedStatement insert = connection.prepareStatement(SQL);
 * connection.commit();
 * insert.executeUpdate();   // the write happens here, on that connection
 * }</pre>
 *
 * <p>An object keeps the connection from which it was made. One that leads back to the pool has an unknown connection,
 * on which nothing is proved.
 */
record ConnectionHandles(Interpreter run) {

    /** Returns the database object that a call's result is made from: its receiver, or what a wrapper is given. */
    TrackedValue.Handle ofResult(Invocation call, StaticType type) {
        Set<Site> own = call.sites().stream()
                .filter(site -> !run.model.changesEntity(call.body(), call.call(), site))
                .collect(Collectors.toSet());
        TrackedValue.Handle handle =
                wraps(call) ? call.arguments().get(0).handle() : call.receiver().handle();
        Set<Site> prepared = call.arguments().stream()
                .map(each -> each.handle().prepared())
                .reduce(ClaimId.union(handle.prepared(), own), ClaimId::union);
        return (Containers.isValue(type.name()) && !type.guessed()) || QueryResults.readsColumn(call.name())
                ? TrackedValue.Handle.NONE
                : new TrackedValue.Handle(
                        connectionOfResult(call, type, handle.connection()), handle.context(), prepared);
    }

    /** Marks the result of a query as belonging to the current persistence context. */
    static TrackedValue loaded(Frame frame, TrackedValue value) {
        return value.asExact(false)
                .with(new TrackedValue.Handle(
                        value.connection(),
                        frame.scope().context(),
                        value.handle().prepared()));
    }

    /** Code that is not followed may commit on a connection that it is given. */
    State handOver(Invocation call, State before) {
        run.goal.handedOver(call);
        State state = run.tracker.changes.handedOver(call, before);
        boolean isGiven = call.positions()
                .anyMatch(i -> !List.of(ConnectionId.NONE, call.receiver().connection())
                                .contains(call.arguments().get(i).connection())
                        && !StatementApis.isPartOfStatement(
                                call.body().type(call.call().arguments().get(i)).name()));
        return isGiven && !wraps(call) && run.followsDatabase
                ? run.ends.mayCommit(
                        state,
                        Gap.mayCommit(call.name() + "() in " + call.frame().name()))
                : state;
    }

    private static ConnectionId connectionOfResult(Invocation call, StaticType type, ConnectionId given) {
        if (given.isNone() || !call.targets().isEmpty()) {
            return ConnectionId.NONE;
        }
        return !wraps(call) && StatementApis.leadsToPool(call.name(), type.name()) ? ConnectionId.UNKNOWN : given;
    }

    private static boolean wraps(Invocation call) {
        return !call.arguments().isEmpty() && ConnectionWrappers.wraps(call.owner(), call.name());
    }
}
