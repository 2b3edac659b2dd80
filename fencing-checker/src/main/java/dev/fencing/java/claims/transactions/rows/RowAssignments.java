package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.jobs.execution.SharedTickets;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the assignments to a locked row's entity, as those of its statement.
 *
 * <pre>{@code
 * job.epoch = job.epoch + 1;   // SET epoch = epoch + 1
 * job.epoch = attempt;         // may be an epoch that an earlier claim has
 * }</pre>
 *
 * <p>An epoch must be the locked value plus a positive constant, and a ticket must be new or null, so that none is
 * issued twice. A value that is not known becomes a bind parameter. Code that may change the entity unseen spoils the
 * row, after which no test of it counts.
 */
public record RowAssignments(RowTracker run) {

    /**
     * Assigns a field. {@code target} is its object, or its previous value. There is one state for each status that the
     * value may be.
     */
    public List<State> store(
            Frame frame, Expression change, KnownField field, TrackedValue target, TrackedValue value, State before) {
        if (!run.followsRows) {
            return List.of(before);
        }
        Set<Site> sites = run.stores.map(each -> each.sitesOf(frame, change)).orElse(Set.of());
        if (!(target.object() instanceof RowValue.OfRow own)
                || (target.object() instanceof RowValue.Column && change instanceof Expression.Call)) {
            if (!frame.member().isConstructor()) {
                run.hooks.rows().assigned(field);
            }
            run.stores.ifPresent(each -> each.outsideRow(frame, change, sites, field, target));
            return List.of(before);
        }
        int row = own.row();
        RowMapping mapping = run.rows.source(row).mapping();
        String attribute = own instanceof RowValue.Column column
                ? column.attribute()
                : field.field().name();
        Position at = frame.call().callers().stream()
                .filter(each -> sites.stream().anyMatch(site -> site.at().equals(each.span())))
                .findFirst()
                .orElse(new Position(frame.member(), change.span()));
        State state = run.stores
                .map(each -> each.inRow(frame, sites, row, attribute, target, value, before))
                .orElse(before);
        Optional<Gap> refusal =
                mapping.entity().isEmpty() ? Optional.of(GapKind.HANDED_OVER.of(at)) : mapping.refusal(attribute);
        if (refusal.isPresent()) {
            return List.of(state.withRow(row, each -> each.spoiled(refusal.get())));
        } else if (mapping.isEpoch(attribute)) {
            return List.of(
                    mapping.table().hasTicket()
                            ? ticket(frame, change, at, row, attribute, value, state)
                            : epoch(at, row, attribute, value, state));
        } else if (!mapping.columns().containsKey(attribute)) {
            return List.of(run.stores
                    .map(each -> each.withOther(row, attribute, value, state))
                    .orElse(state));
        }
        return (value.object() instanceof RowValue.OneOf choice
                        ? choice.constants().stream().sorted(Comparator.comparing(TrackedConstant::name))
                        : Stream.of(value.constant()))
                .map(each -> stored(
                        row,
                        attribute,
                        mapping.literal(attribute, each).orElse(LockedRow.ANY_VALUE),
                        changedValue(row, attribute).is(each),
                        state))
                .toList();
    }

    private State epoch(Position at, int row, String attribute, TrackedValue value, State state) {
        RowSource source = run.rows.source(row);
        // A second store is refused, so that a loop gives no endless series of values.
        boolean isFirstStore =
                state.row(row).flatMap(each -> each.stored(attribute)).isEmpty();
        if (isFirstStore
                && source.isCurrent()
                && value.object() instanceof RowValue.Column column
                && column.raises(row, attribute)) {
            return stored(
                    row,
                    attribute,
                    source.alias() + "." + source.table().epochColumn() + " + " + column.added(),
                    TrackedValue.UNKNOWN.holding(column),
                    state);
        }
        return stored(
                row,
                attribute,
                LockedRow.ANY_VALUE,
                changedValue(row, attribute),
                state.withRow(
                        row,
                        each -> each.with(new LockedRow.WrongEpoch(GapKind.NOT_RAISED.of(attribute, at.describe())))));
    }

    private State ticket(
            Frame frame, Expression change, Position at, int row, String attribute, TrackedValue value, State state) {
        if (value.constant().equals(TrackedConstant.NULL)) {
            return stored(row, attribute, "NULL", changedValue(row, attribute).is(TrackedConstant.NULL), state);
        }
        Optional<String> why = writtenValue(frame, change)
                .filter(any -> run.rows.source(row).isCurrent())
                .map(each -> SharedTickets.freshValues(run.model.graph())
                        .repeated(each)
                        .map(FreshValues.Repeated::why))
                .orElse(Optional.of("is not known to be new"));
        return stored(
                row,
                attribute,
                "gen_random_uuid()",
                changedValue(row, attribute)
                        .named(value.identity()
                                .or(() -> Optional.of(Identity.at(run.stack.place(frame, change.span()))))),
                why.isPresent()
                        ? state.withRow(
                                row,
                                each -> each.with(
                                        new LockedRow.WrongEpoch(GapKind.OLD_TICKET.of(at.describe(), why.get()))))
                        : state);
    }

    /**
     * Returns the stored expression. That of a setter is the argument of this call, because its other calls may clear
     * the ticket.
     */
    private Optional<Mention> writtenValue(Frame frame, Expression change) {
        Optional<Mention> value = (change instanceof Expression.Call call
                        ? call.arguments().stream().findFirst()
                        : change instanceof Expression.Assignment store
                                        && store.operator().equals("=")
                                ? Optional.of(store.value())
                                : Optional.<Expression>empty())
                .map(each -> new Mention(frame.member(), each));
        List<Position> callers = frame.call().callers();
        for (int i = callers.size() - 1; i >= 0 && value.isPresent(); i--) {
            int position = run.model.graph().parameter(value.get());
            if (position < 0
                    || !run.model.isEntity(value.get().member().className())
                    || run.model
                            .graph()
                            .body(value.get().member())
                            .syntax()
                            .isReassigned(value.get().at())) {
                break;
            }
            Position caller = callers.get(i);
            value = run.model.graph().body(caller.member()).syntax().calls().stream()
                    .filter(call -> call.span().equals(caller.span())
                            && position < call.arguments().size())
                    .findFirst()
                    .map(call -> new Mention(caller.member(), call.arguments().get(position)));
        }
        return value;
    }

    private static TrackedValue changedValue(int row, String attribute) {
        return TrackedValue.UNKNOWN.holding(new RowValue.Column(row, attribute, false, 0));
    }

    private State stored(int row, String attribute, String sql, TrackedValue value, State before) {
        State state = before.withRow(
                row,
                each -> each.without(fact -> fact instanceof LockedRow.Stored old
                                && old.attribute().equals(attribute))
                        .with(new LockedRow.Stored(attribute, sql, value)));
        return run.stores.map(each -> each.claimedRows().changed(row, state)).orElse(state);
    }

    /**
     * Returns the result of a statement that saves or deletes locked entities. Saving a managed entity adds nothing to
     * its changes.
     */
    Optional<State.Result> savedOrDeleted(StatementInRun statement, State.Result result) {
        Invocation call = statement.call();

        boolean deletes = ManagedEntities.deletes(call.name());
        if (!savesOrDeletesRow(statement)) {
            run.stores.ifPresent(each -> each.fail(call.sites(), run.queries.doubt()));
            return Optional.empty();
        }
        TrackedValue job = call.arguments().get(0);
        State state =
                run.stores.map(each -> each.saved(call, job, result.state())).orElse(result.state());
        if (job.object() instanceof RowValue.OfRow own && state.row(own.row()).isPresent()) {
            if (!state.connectionOf(own.row()).equals(statement.connection())) {
                run.stores.ifPresent(each -> each.fail(call.sites(), Gap.OTHER_CONNECTION));
                return Optional.empty();
            }
            state = deletes ? state.withRow(own.row(), each -> each.with(LockedRow.Flag.DELETED)) : state;
        }
        return Optional.of(state.giving(deletes ? result.value() : job));
    }

    private boolean savesOrDeletesRow(StatementInRun statement) {
        Invocation call = statement.call();
        if (call.arguments().size() != 1 || !RowValue.isEntity(call.arguments().get(0))) {
            return false;
        }
        String name = call.name();
        boolean saves = ManagedEntities.insertsOrUpdates(name)
                || ManagedEntities.updates(name)
                || ManagedEntities.onlyInserts(name);
        // A repository may redeclare such a method with a query of its own.
        boolean hasOwnQuery = !call.targets().isEmpty() && !statement.texts().isEmpty();
        return (saves || ManagedEntities.deletes(name))
                && run.model.jobLoads().isOfJpa(call.body(), call.call())
                && !hasOwnQuery;
    }

    /** Code that is not followed, such as a generated mapper, may set any field of an entity, or add to its list. */
    public State handedOver(Invocation call, State before) {
        TypedBody body = call.body();
        if (!run.rows.areInUse()
                || call.operands().stream().noneMatch(each -> each.object() instanceof RowValue.OfRow)
                || body.types().callees().logs(call.call())) {
            return before;
        }
        boolean isUsed = body.syntax().isUsed(call.call());
        List<TrackedValue> changed = new ArrayList<>(onlyReads(call, isUsed) ? List.of() : call.arguments());
        call.positions()
                .filter(i -> !isUsed
                        && body.type(call.call().arguments().get(i)).isContainer()
                        && !Containers.isContainer(call.owner()))
                .forEach(i -> changed.add(call.arguments().get(i)));
        if (Containers.isContainer(call.owner())
                && (Containers.keepsArgument(call.name())
                        || Containers.mutates(call.name())
                        || call.name().matches("(?i).*iterator|subList|remove.*|retainAll"))) {
            changed.add(call.receiver());
        }
        State state = run.tests.usedOtherwise(call.operands(), before);
        for (TrackedValue each : changed) {
            if (RowValue.isEntity(each) && each.object() instanceof RowValue.OfRow own && !isAssumedUnchanged(call)) {
                state = state.withRow(own.row(), row -> row.spoiled(GapKind.HANDED_OVER.of(call.position())));
            }
        }
        return state;
    }

    private boolean isAssumedUnchanged(Invocation call) {
        return !Containers.isContainer(call.owner())
                && ManagedEntities.copiesInto(call.owner(), call.name()).isEmpty()
                && run.model.assumes(Premise.FRESH_ENTITY, call.position(), "this call leaves the locked job as it is");
    }

    /** Whether a call is taken to leave the entities among its arguments as they are. */
    private boolean onlyReads(Invocation call, boolean isUsed) {
        // An assignment in the application's own code is found there.
        List<Member> targets = run.model.targets(call.body(), call.call());
        if (!targets.isEmpty() && targets.stream().allMatch(Member::hasBody)) {
            return true;
        }
        // As in "mapper.toDto(job)". A mapper that fills an entity is also given a source.
        if (call.arguments().size() == 1 && isUsed) {
            return true;
        }
        if (PlainCalls.throwsOnlyItsOwn(call.owner())) {
            return true;
        }
        // A generated constructor or setter only keeps the reference.
        boolean isConstructor =
                call.name().equals(BodySyntax.CONSTRUCTOR) && run.model.graph().isApplication(call.owner());
        if (isConstructor || call.body().field(call.call()).isPresent()) {
            return true;
        }
        // LoadedJobs follows what an entity manager does.
        return ManagedEntities.isSession(call.owner());
    }
}
