package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.model.ImplicitLoads;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.flow.models.orm.PersistenceContextCalls;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.TableName;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows which jobs the persistence contexts of one run may have. A query returns such a job as it was when it was
 * first loaded.
 *
 * <pre>{@code
 * jobs.findById(id);         // another worker claims the job after this
 * Job job = jobs.lock(id);   // locks the row, and returns the object with the old epoch
 * }</pre>
 *
 * <p>Keys are not compared, so any earlier load of any job in the same context spoils the lock, unless that load took a
 * lock which is still held. Only emptying or ending that context removes the doubt.
 */
public final class LoadedJobs {
    /** Stands for a context that outlives the transactions of the run. */
    private static final ConnectionId SHARED = ConnectionId.NONE;

    private final RowTracker run;
    private final Map<PathMark.Loaded.How, Position> places = new EnumMap<>(PathMark.Loaded.How.class);
    private int count;

    LoadedJobs(RowTracker run) {
        this.run = run;
    }

    /** Returns a number that grows with each load. */
    public int count() {
        return count;
    }

    /**
     * Returns the state in which the first method starts, after what its web request has loaded.
     *
     * @param mayJoin whether the goal allows {@link PathMark.JoinsLoads}
     */
    public State atStart(Frame frame, boolean mayJoin) {
        boolean joinsLoads = mayJoin && run.followsRows && run.model.isolation().locksOnlyInCallees(frame.member());
        State start = joinsLoads ? State.START.marked(new PathMark.JoinsLoads()) : State.START;
        return addImplicit(frame, loads -> loads.byRequest(frame.member()), start);
    }

    /** Returns the state after the advice that precedes a method. */
    public State advised(Frame frame, Member method, State state) {
        return addImplicit(frame, loads -> loads.byAdvice(method), state);
    }

    /** Returns the state after a field or a getter has been read, which may be an association. */
    public State navigated(Frame frame, Expression access, State state) {
        return run.followsRows && run.model.jobLoads().implicit().navigates(frame.body(), access)
                ? add(frame, access.span(), PathMark.Loaded.How.IMPLICITLY, state)
                : state;
    }

    /** Returns the state after a query has locked a job. It does not lock those of the eager associations. */
    State locked(Invocation query, State before) {
        State state = add(query.frame(), query.span(), PathMark.Loaded.How.LOCKED, before);
        return run.model
                        .jobLoads()
                        .implicit()
                        .bringsOtherJobs(query.type().content().name())
                ? add(query.frame(), query.span(), PathMark.Loaded.How.IMPLICITLY, state)
                : state;
    }

    private State addImplicit(Frame frame, Function<ImplicitLoads, Optional<Position>> search, State state) {
        return run.followsRows
                ? search.apply(run.model.jobLoads().implicit())
                        .map(at -> add(frame, at, PathMark.Loaded.How.IMPLICITLY, state))
                        .orElse(state)
                : state;
    }

    public State add(Frame frame, Span at, PathMark.Loaded.How how, State state) {
        return add(frame, new Position(frame.member(), at), how, state);
    }

    private State add(Frame frame, Position at, PathMark.Loaded.How how, State state) {
        if (!run.followsRows) {
            return state;
        }
        run.traces.leave(this, () -> count++);
        ConnectionId context = frame.scope().context();
        PathMark mark = new PathMark.Loaded(state.on(context).isPresent() ? context : SHARED, how);
        if (state.marks().contains(mark) || (state.on(context).isEmpty() && !outlives(context, how))) {
            return state;
        }
        run.traces.leave(how, () -> places.put(how, at));
        return state.marked(mark);
    }

    /** Returns the state in which the transaction of a connection can end. */
    public State ending(ConnectionId connection, State before) {
        State state = before;
        for (PathMark mark : before.marks()) {
            if (mark instanceof PathMark.Loaded loaded
                    && loaded.connection().equals(connection)
                    && outlives(connection, loaded.how())) {
                state = state.marked(new PathMark.Loaded(SHARED, loaded.how()));
            }
        }
        return state;
    }

    private boolean outlives(ConnectionId context, PathMark.Loaded.How how) {
        // Under a savepoint, the context is that of the transaction around it.
        if (context.equals(ConnectionId.UNKNOWN) || run.model.jobLoads().mayBeInRequest(run.stack.first())) {
            return true;
        }
        // A caller's transaction keeps the entities. It keeps their locks too, so a locked one stays up to date.
        return how != PathMark.Loaded.How.LOCKED
                && context.equals(ConnectionId.THREAD)
                && run.model.mayBeInTransaction(run.stack.first());
    }

    /**
     * Returns why a query may give an old entity. If it {@code isChecked}, the database has compared the epoch, and
     * only the flush can do harm.
     */
    Optional<Gap> before(Position lock, ConnectionId context, boolean isChecked, State state) {
        boolean joins = context.equals(ConnectionId.THREAD);
        boolean shares = joins || run.model.jobLoads().mayBeInRequest(run.stack.first());
        boolean hasFailed = state.on(context).filter(Transaction::failed).isPresent();
        Predicate<PathMark.Loaded.How> byEarlierTransaction =
                how -> shares && state.marks().contains(new PathMark.Loaded(SHARED, how));
        Predicate<PathMark.Loaded.How> byThisTransaction =
                how -> state.marks().contains(new PathMark.Loaded(context, how))
                        && (how != PathMark.Loaded.How.LOCKED || hasFailed);
        // A load in a caller's transaction is judged when the proof is tried from that caller.
        BooleanSupplier isKnown = () -> Stream.of(PathMark.Loaded.How.values())
                        .filter(how -> how != PathMark.Loaded.How.POSSIBLY)
                        .anyMatch(byThisTransaction)
                || (joins
                        && run.model.mayBeInTransaction(run.stack.first())
                        && (byEarlierTransaction.test(PathMark.Loaded.How.ITSELF)
                                || run.model
                                        .jobLoads()
                                        .before(run.stack.first(), true, isChecked)
                                        .isPresent()));
        return Stream.of(PathMark.Loaded.How.values())
                .filter(how -> !isChecked || how == PathMark.Loaded.How.ITSELF)
                .filter(byEarlierTransaction.or(byThisTransaction))
                .findFirst()
                .map(places::get)
                .or(() -> run.model.jobLoads().before(run.stack.first(), joins, isChecked))
                .filter(load -> isKnown.getAsBoolean()
                        || !run.model.assumes(
                                Premise.FRESH_ENTITY,
                                lock,
                                "this job is not in the persistence context yet, although the code at "
                                        + load.describe() + " may have loaded it"))
                // A load that only shares a web request with the lock, or is not certain, is merely a possible one.
                .map(load -> byThisTransaction.test(PathMark.Loaded.How.ITSELF)
                        ? GapKind.LOADED_BEFORE.of(load)
                        : GapKind.POSSIBLY_LOADED_BEFORE.of(load));
    }

    /** Returns the state after a statement has changed rows of a claim table, which refreshes no object. */
    State outdated(StatementInRun statement, TableName table, State before) {
        Invocation call = statement.call();
        if (isAssumedForOtherRows(statement, table, before)) {
            return before;
        }
        State state = before;
        for (int row : before.rows()) {
            if (run.model.sql().tableOf(run.rows.source(row).table()).equals(table)) {
                state = run.rows.source(row).isManaged() || run.rows.source(row).isCurrent()
                        ? state.withRow(row, each -> each.spoiled(GapKind.OUTDATED.of(call.position())))
                        : state;
            }
        }
        return state.marks().contains(new PathMark.Loaded(call.frame().scope().context(), PathMark.Loaded.How.LOCKED))
                ? add(call.frame(), call.span(), PathMark.Loaded.How.ITSELF, state)
                : state;
    }

    private boolean isAssumedForOtherRows(StatementInRun statement, TableName table, State state) {
        Invocation call = statement.call();
        if (!run.model.assumptions().mayCover(Premise.FRESH_ENTITY)) {
            return false;
        }
        boolean hasLoaded = state.rows().stream()
                .map(run.rows::source)
                .anyMatch(each -> each.isManaged()
                        && run.model.sql().tableOf(each.table()).equals(table));
        if (!hasLoaded || statement.texts().stream().anyMatch(text -> namesKnownJob(statement, text, table, state))) {
            return false;
        }
        // This comes last, because it records that the proof relies on the assumption.
        return run.model.assumes(
                Premise.FRESH_ENTITY, call.position(), "this statement changes no job that the transaction has loaded");
    }

    private boolean namesKnownJob(StatementInRun statement, ExecutedSql.Sql text, TableName table, State state) {
        return text.role().check().isPresent()
                || text.role().rowWrite().stream()
                        .map(write -> statement.values(text, write.key(), state))
                        .anyMatch(key -> key.stream().anyMatch(each -> each.object() instanceof RowValue.OfRow)
                                || run.rows
                                        .withKey(table, key, statement.connection(), state)
                                        .findAny()
                                        .isPresent());
    }

    /** Returns the state after a call of a library, which may flush or clear the context. */
    public State flushedOrCleared(Invocation call, State before) {
        if (!run.followsRows || !run.model.jobLoads().isOfJpa(call.body(), call.call())) {
            return before;
        }
        ConnectionId context = call.frame().scope().context();
        PathMark unflushed = new PathMark.Unflushed(context);
        State state = PersistenceContextCalls.isFlushedBy(call.body(), call.call())
                ? before.unmarked(unflushed::equals)
                : before;
        boolean clears = PersistenceContextCalls.isClearedBy(call.body(), call.call())
                || call.name().equals("setReadOnly");
        boolean isOfOtherEntity = ManagedEntities.isSession(call.owner())
                && call.call().arguments().stream()
                        .limit(1)
                        .map(call.body()::type)
                        .anyMatch(type -> run.model.isEntity(type.name())
                                && !run.model.sql().mayLeadToJob(type));
        if (isOfOtherEntity || (!clears && !EntityLocking.reloads(call.name()))) {
            return state;
        }
        Gap gap = GapKind.CLEARED.of(call.position());
        for (Transaction transaction : state.on(context).stream().toList()) {
            if (state.marks().contains(unflushed)) {
                transaction.writes().forEach(each -> run.hooks.gaps().fail(each.site(), gap));
            }
            for (int row : transaction.rows().keySet()) {
                if (clears && run.rows.source(row).isManaged()) {
                    state = state.withRow(row, each -> each.with(new LockedRow.Detached(gap)));
                }
            }
        }
        return PersistenceContextCalls.isEmptiedBy(call.body(), call.call())
                ? state.unmarked(mark -> mark instanceof PathMark.Loaded loaded
                        && (loaded.connection().equals(context)
                                || (loaded.connection().equals(SHARED) && context.equals(ConnectionId.THREAD))))
                : state;
    }
}
