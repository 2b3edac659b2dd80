package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.PlainCalls;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.rule.check.StatementRole;
import dev.fencing.table.TableName;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves that one statement, or one change of an entity, concerns the row that a successful claim check of its
 * transaction holds. Each such row counts as a further lock, so it is lost wherever the lock of its claim is.
 */
final class HeldRowProof implements Goal {

    /** What is to be shown about the code. */
    enum Question {
        /** It is a statement that selects the held row by its key. */
        BY_KEY,
        /** It changes, saves or deletes the entity of the held row. */
        OF_ENTITY,
        /** It is any statement, and commits only together with a check. */
        COMMITS_WITH_CHECK
    }

    private record Row(
            TableName table, List<Optional<Identity>> key, Optional<Identity> entity, boolean needsHeldJob) {}

    private final TransactionModel model;
    private final Question question;
    private final Member member;
    private final Set<Span> code;
    private final Set<Member> chain;
    private final Map<Member, Set<Span>> visited = new HashMap<>();
    private final Map<ClaimId, Row> rows = new HashMap<>();
    private final Set<Identity.Step> keyFields = new HashSet<>();
    private final Set<Identity.Step> assigned = new HashSet<>();

    /** The values that the code stores in each field. */
    final Map<String, Set<Optional<String>>> stores = new HashMap<>();

    final Set<ClaimKeys.Pairing> pairings = new HashSet<>();
    boolean needsHeldJob = true;
    private boolean isMet;
    private boolean isBroken;

    /** {@code code} holds calls or assignments of the member. It is empty if a library implements the member. */
    HeldRowProof(TransactionModel model, Question question, Member member, Set<Span> code, Set<Member> chain) {
        this.model = model;
        this.question = question;
        this.member = member;
        this.code = code;
        this.chain = chain;
    }

    boolean holds() {
        return isMet
                && !isBroken
                && Collections.disjoint(keyFields, assigned)
                && visited.keySet().stream().allMatch(this::isCovered);
    }

    /** The run does not enter the methods of a local class, say, which may call the code too. */
    private boolean isCovered(Member caller) {
        Set<Span> seen = visited.getOrDefault(caller, Set.of());
        return (!caller.equals(member) || seen.containsAll(code))
                && model.links().from(caller).stream()
                        .filter(link -> chain.contains(link.callee()))
                        .allMatch(link -> seen.contains(link.call().span()));
    }

    @Override
    public Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> at) {
        at.ifPresent(each ->
                visited.computeIfAbsent(body.member(), key -> new HashSet<>()).add(each.span()));
        return body.member().equals(member)
                        && at.map(each -> code.contains(each.span())).orElse(code.isEmpty())
                ? Set.of(new Site(
                        root,
                        member,
                        at.map(Expression::span).orElse(root),
                        question.name(),
                        question == Question.OF_ENTITY))
                : Set.of();
    }

    @Override
    public boolean isReachedFrom(Member other) {
        return chain.contains(other) || isSetter(other);
    }

    @Override
    public void assume(ClaimKeys.Pairing pairing) {
        pairings.add(pairing);
    }

    @Override
    public boolean needsStores() {
        return question == Question.OF_ENTITY;
    }

    /**
     * Like any other write, it must take its values from checked claims only, and keep their locks until it commits.
     */
    @Override
    public State execute(Execution execution, State before) {
        State state = before;
        for (Site site : execution.sites()) {
            isMet = true;
            isBroken |= state.on(execution.connection()).isEmpty();
            state = state.update(execution.connection(), each -> each.write(site, execution.claimsIn(before)));
        }
        return state;
    }

    @Override
    public State.Result answered(Sent statement, Set<ClaimId> checked, State.Result result) {
        SourceCalls.Invocation call = statement.call();
        State state = result.state();
        List<Row> held = held(statement.connection(), state);
        if (question == Question.BY_KEY && !call.sites().isEmpty()) {
            isBroken |= statement.texts().isEmpty();
            statement.texts().forEach(text -> require(held, row -> selects(statement, text, row, state)));
        } else if (question == Question.BY_KEY && !call.frame().call().sites().isEmpty()) {
            // A helper executes the SQL that it is given, and its bindings are not followed.
            isBroken = true;
        } else if (question == Question.OF_ENTITY && !call.sites().isEmpty()) {
            isBroken |=
                    call.arguments().size() != 1 || !isEntity(call.arguments().get(0));
            call.arguments().forEach(each -> requireEntity(held, each));
            return result;
        }
        boolean writesRow = statement.texts().stream()
                .anyMatch(each -> each.role().rowWrite().isPresent());
        // The next flush would write the entity's old values over those of this statement.
        isBroken |= question == Question.OF_ENTITY
                && writesRow
                && held.stream().anyMatch(row -> row.entity().isPresent());
        if (!checked.isEmpty()) {
            return statement.texts().size() == 1 ? checkedRow(statement, result) : result;
        }
        return question == Question.OF_ENTITY ? loaded(statement, held, result) : result;
    }

    @Override
    public void changed(Frame frame, Expression change, List<Tracked> operands, State state) {
        List<Row> held = held(frame.scope().context(), state);
        if (!(change instanceof Expression.Call call)) {
            requireEntity(held, operands.get(0));
            return;
        }
        // The callee may change any job that it is given.
        TypedBody body = frame.body();
        List<Expression> written = Stream.concat(Stream.of(body.receiver(call)), call.arguments().stream())
                .toList();
        List<Tracked> jobs = IntStream.range(0, Math.min(written.size(), operands.size()))
                .filter(i -> model.sql.mayLeadToJob(body.type(written.get(i))))
                .mapToObj(operands::get)
                .toList();
        isBroken |= jobs.isEmpty();
        jobs.forEach(each -> requireEntity(held, each));
    }

    @Override
    public void stored(Frame frame, Expression change, KnownField field, Tracked value) {
        if (!frame.member().isConstructor()) {
            assigned.add(Identity.Step.of(field));
        }
        if (!frame.call().sites().isEmpty() || (frame.member().equals(member) && code.contains(change.span()))) {
            stores.computeIfAbsent(field.qualifiedName(), key -> new LinkedHashSet<>())
                    .add(value.constant().asSql(field.field().type()));
        }
    }

    /** Code without source, such as a generated mapper, may set any field of the entity. */
    @Override
    public void handedOver(SourceCalls.Invocation call) {
        TypedBody body = call.body();
        // The list that a locking query has returned stands for its row only while nothing is added.
        isBroken |= question == Question.OF_ENTITY
                && !body.types().callees().logs(call.call())
                && ((isEntity(call.receiver())
                                && Containers.isContainer(call.owner())
                                && Containers.keepsArgument(call.name()))
                        || call.positions()
                                .anyMatch(i -> isEntity(call.arguments().get(i))
                                        && body.type(call.call().arguments().get(i))
                                                .isContainer()
                                        && !body.syntax().isUsed(call.call())));
        if (question == Question.OF_ENTITY && call.arguments().stream().anyMatch(this::isEntity)) {
            List<Member> targets = model.targets(body, call.call());
            boolean isSeen = !targets.isEmpty() && targets.stream().allMatch(Member::hasBody);
            boolean onlyReads = call.arguments().size() == 1 && body.syntax().isUsed(call.call());
            isBroken |= !isSeen
                    && !onlyReads
                    && !body.types().callees().logs(call.call())
                    && !PlainCalls.throwsOnlyItsOwn(call.owner());
        }
    }

    @Override
    public void fail(Site site, Gap fault) {
        isBroken = true;
    }

    @Override
    public boolean isLost() {
        return isBroken;
    }

    @Override
    public void giveUp(Span root, Gap limit) {
        model.limitedIn(member, limit);
        isBroken = true;
    }

    private State.Result checkedRow(Sent statement, State.Result result) {
        ExecutedSql.Sql text = statement.texts().get(0);
        StatementRole.Check check = text.role().check().orElseThrow();
        List<Tracked> key = statement.values(
                text,
                check.table().keyColumns().stream()
                        .filter(check.key()::containsKey)
                        .map(check.key()::get)
                        .toList(),
                result.state());
        return hold(
                statement,
                new Row(
                        model.sql.tableOf(check.table()),
                        key.stream().map(this::stable).toList(),
                        Optional.empty(),
                        check.needsHeldJob()),
                key,
                check.returnsWholeRow(),
                result);
    }

    /**
     * A load by the held key gives the held row. After any other, a locking query may return an entity as it was then.
     */
    private State.Result loaded(Sent statement, List<Row> held, State.Result result) {
        SourceCalls.Invocation call = statement.call();
        StaticType type = call.type();
        if (ManagedEntities.findsById(call.name()) && statement.texts().isEmpty()) {
            for (Row row : held) {
                if (model.sql.jobTableOf(type.content().name()).equals(Optional.of(row.table()))
                        && call.arguments().stream().anyMatch(each -> isKey(row, List.of(each)))) {
                    return hold(statement, row, call.arguments(), true, result);
                }
            }
        }
        boolean mayLoad =
                statement.texts().stream().noneMatch(each -> each.role().check().isPresent())
                        && (model.sql.jobTableOf(type.content().name()).isPresent()
                                || statement.run().active().stream().anyMatch(model::claims)
                                || call.targets().stream().anyMatch(model::claims));
        State state = result.state();
        for (ConnectionId each : mayLoad ? state.transactions().keySet() : Set.<ConnectionId>of()) {
            state = state.marked(new Mark.MayHoldOldEntity(each));
        }
        return state.giving(result.value());
    }

    private State.Result hold(Sent statement, Row row, List<Tracked> key, boolean returnsEntity, State.Result result) {
        ClaimId lock = statement.lock();
        Identity entity = Identity.at(lock.origin());
        boolean isCurrent =
                returnsEntity && !result.state().marks().contains(new Mark.MayHoldOldEntity(statement.connection()));
        rows.merge(
                lock,
                new Row(row.table(), row.key(), Optional.of(entity).filter(any -> isCurrent), row.needsHeldJob()),
                (one, other) -> {
                    isBroken |= !one.equals(other);
                    return other;
                });
        statement.run().keys.claimed(Set.of(lock), key);
        return result.state()
                .unnamed(each -> each.dependsOn(lock.origin()))
                .update(statement.connection(), each -> each.check(Set.of(lock)))
                .giving(result.value().named(Optional.of(entity)));
    }

    private List<Row> held(ConnectionId connection, State state) {
        return state.on(connection).stream()
                .flatMap(each -> each.held().stream())
                .filter(rows::containsKey)
                .map(rows::get)
                .toList();
    }

    private boolean selects(Sent statement, ExecutedSql.Sql text, Row row, State state) {
        return text.role()
                .rowWrite()
                .filter(write -> model.sql.tableOf(write.table()).equals(row.table())
                        && isKey(row, statement.values(text, write.key(), state)))
                .isPresent();
    }

    private boolean isKey(Row row, List<Tracked> values) {
        return !values.isEmpty()
                && !row.key().contains(Optional.empty())
                && row.key().equals(values.stream().map(Tracked::identity).toList());
    }

    /** Returns the name of a key if each read of it gives the same value, as long as none of its fields is assigned. */
    private Optional<Identity> stable(Tracked key) {
        key.identity().ifPresent(each -> keyFields.addAll(each.path()));
        return key.identity()
                .filter(each ->
                        each.path().stream().allMatch(step -> step.isField() || Containers.isValue(step.owner())));
    }

    private boolean isSetter(Member method) {
        return keyFields.stream().anyMatch(each -> each.owner().equals(method.className()))
                && Trees.find(method.method(), Expression.class)
                        .anyMatch(each -> Trees.changedBy(each).isPresent());
    }

    /** The value is the entity, the only element of a result, or one of its attributes that is no other job. */
    private void requireEntity(List<Row> held, Tracked value) {
        require(
                held,
                row -> row.entity().isPresent()
                        && value.identity()
                                .filter(name ->
                                        name.origin() == row.entity().get().origin()
                                                || name.collection().equals(row.entity()))
                                .filter(name -> name.path().stream().allMatch(this::isPlainAttribute))
                                .isPresent());
    }

    private boolean isEntity(Tracked value) {
        return value.identity()
                .filter(name -> name.path().isEmpty()
                        && rows.values().stream()
                                .flatMap(row -> row.entity().stream())
                                .anyMatch(each -> name.dependsOn(each.origin())))
                .isPresent();
    }

    private boolean isPlainAttribute(Identity.Step step) {
        return model.module()
                .field(step.owner(), step.name())
                .filter(each -> each.field().arguments().isEmpty()
                        && !model.isEntity(model.module().typeOf(each)))
                .isPresent();
    }

    private void require(List<Row> held, Predicate<Row> isWritten) {
        isBroken |= held.stream().noneMatch(isWritten);
        needsHeldJob &= held.stream().filter(isWritten).anyMatch(Row::needsHeldJob);
    }
}
