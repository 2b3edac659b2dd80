package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.RowLock;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ties each change of a job's entity to the locked row that it changes, and fails the site if there is none.
 *
 * <pre>{@code
 * jobs.lock(id).status = DONE;                     // a part of that row's statement
 * jobs.findById(id).orElseThrow().status = DONE;   // reported
 * }</pre>
 *
 * <p>JPA writes a changed entity back by its key alone, so only the lock stops it from overwriting a newer claim. The
 * change waits in the transaction like any other write, and fails if that lock may end before the commit.
 */
public record EntityStores(RowTracker run, EntityListener listener) {

    public ReturnedRowsCheck claimedRows() {
        return new ReturnedRowsCheck(run, listener);
    }

    /** Notes an expression that changes a job. A callee may change any job that it is given. */
    public State reached(Frame frame, Expression change, Set<Site> sites, List<TrackedValue> operands, State before) {
        List<TrackedValue> jobs = operands.subList(0, 1);
        if (change instanceof Expression.Call call) {
            TypedBody body = frame.body();
            List<Expression> written = Stream.concat(Stream.of(body.receiver(call)), call.arguments().stream())
                    .toList();
            // A job that is only read there, such as the claim's copy, need not be locked. Each store is checked again.
            boolean isFollowed =
                    !body.targetsWithBody(call).isEmpty() && sites.stream().allMatch(listener::onlyAssigns);
            Predicate<Integer> mayBeJob = i -> i < written.size()
                    && run.model.sql().mayLeadToJob(body.type(written.get(i)))
                    && (i > 0 || call.receiver().isPresent());
            jobs = IntStream.range(0, operands.size())
                    .filter(i -> RowValue.isEntity(operands.get(i)) || (!isFollowed && mayBeJob.test(i)))
                    .mapToObj(operands::get)
                    .toList();
        }
        State state = before;
        for (TrackedValue job : jobs.isEmpty() ? List.of(TrackedValue.UNKNOWN) : jobs) {
            state = changed(frame, sites, job, TrackedValue.from(operands), state);
        }
        return state;
    }

    /** Returns the sites that an assignment belongs to: its own, and the calls that have led to it. */
    Set<Site> sitesOf(Frame frame, Expression change) {
        return ClaimId.union(frame.call().sites(), listener.sitesOf(frame, change));
    }

    /** Notes an assignment to an attribute of a locked row. */
    State inRow(
            Frame frame,
            Set<Site> sites,
            int row,
            String attribute,
            TrackedValue target,
            TrackedValue value,
            State before) {
        listener.stored(sites, attribute);
        return changed(frame, sites, target, value, before)
                .withRow(row, each -> sites.isEmpty() ? each.with(LockedRow.Flag.STORED_ELSEWHERE) : each);
    }

    /**
     * Notes an assignment to any other object. If that is a job which has a row already, it is not known to be locked.
     */
    void outsideRow(Frame frame, Expression change, Set<Site> sites, KnownField field, TrackedValue target) {
        boolean isOfJob = !sites.isEmpty()
                && run.model.sql().jobTableOf(field.in().type().qualifiedName()).isPresent();
        if (isOfJob && !isNew(frame, change, target) && !(target.object() instanceof RowValue.Others)) {
            fail(sites, Gap.UNKNOWN_ENTITY);
        }
    }

    /** Adds an attribute that the table's declaration does not name to the statement of a row. */
    State withOther(int row, String attribute, TrackedValue value, State state) {
        RowMapping mapping = run.rows.source(row).mapping();
        if (!mapping.mapped(attribute).map(Attribute::isPersistent).orElse(true)) {
            return state;
        }
        return state.withRow(
                row,
                each -> each.withOther(
                        attribute, mapping.literal(attribute, value.constant()).orElse(LockedRow.ANY_VALUE)));
    }

    /** Notes a call that saves or deletes an entity. */
    State saved(Invocation call, TrackedValue job, State state) {
        return call.sites().isEmpty() ? state : changed(call.frame(), call.sites(), job, job, state);
    }

    void fail(Set<Site> sites, Gap gap) {
        sites.forEach(each -> listener.fail(each, gap));
    }

    private static boolean isNew(Frame frame, Expression change, TrackedValue target) {
        boolean isBeingBuilt = frame.member().isConstructor()
                && Trees.changedBy(change)
                        .flatMap(frame.body().types()::ownField)
                        .isPresent();
        // The result of every "new" keeps its class, in case it is thrown.
        boolean isJustCreated = target.thrown().isPresent();
        return isBeingBuilt || isJustCreated || target.object() instanceof RowValue.OfNewObject;
    }

    private State changed(Frame frame, Set<Site> sites, TrackedValue job, TrackedValue values, State before) {
        if (job.object() instanceof RowValue.Others || job.constant().equals(TrackedConstant.NULL)) {
            return before;
        }
        if (!(job.object() instanceof RowValue.OfRow own)
                || !run.rows.source(own.row()).isManaged()) {
            fail(sites, run.queries.doubt());
            return before;
        }
        LockedRow known = before.row(own.row()).orElse(null);
        if (known == null) {
            boolean hasFailed = before.on(frame.scope().context())
                    .filter(Transaction::failed)
                    .isPresent();
            fail(sites, hasFailed ? Gap.LOCK_LOST : frame.scope().doubt().orElse(Gap.UNKNOWN_ENTITY));
            return before;
        }
        known.all(LockedRow.ReadOnly.class).forEach(each -> fail(sites, each.why()));
        known.all(LockedRow.Detached.class).forEach(each -> fail(sites, each.why()));

        ConnectionId connection = before.connectionOf(own.row());
        boolean claims = run.stack.isInClaimMethod();
        State state = before.withRow(
                        own.row(), each -> (claims ? each.with(LockedRow.Flag.IN_CLAIM_METHOD) : each).changedAt(sites))
                .marked(new PathMark.Unflushed(connection));
        for (Site site : sites) {
            listener.met(site);
            // Like any other write of a holder, it must take its values from checked claims only.
            state = state.update(
                    connection,
                    each -> each.writeUnderLock(site, known.lock() == RowLock.NONE ? Set.of() : values.claims()));
        }
        return state;
    }
}
