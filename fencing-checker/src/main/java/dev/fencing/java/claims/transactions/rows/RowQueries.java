package dev.fencing.java.claims.transactions.rows;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.LockedRow;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.jobs.entities.LateLocks;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.RowLock;
import dev.fencing.sqlrules.check.RowRead;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the result of a query on a claim table its {@link LockedRow}.
 *
 * <pre>{@code
 * Job job = jobs.lock(id);          // SELECT … WHERE id = ? FOR UPDATE
 * Job other = jobs.find(otherId);   // without a lock, it may be out of date at once
 * }</pre>
 *
 * <p>A row starts only at a query with one known text and a known form of lock, inside a known transaction. Its values
 * then stay true until that ends. Loading it again by its key gives the same row. The result of any other query is a
 * plain value: testing it shows nothing, and changing it is reported.
 */
public final class RowQueries {
    private final RowTracker run;
    private Gap doubt = Gap.UNKNOWN_ENTITY;

    RowQueries(RowTracker run) {
        this.run = run;
    }

    /** Returns the likely reason why an entity is no locked row: what was wrong with the latest query. */
    Gap doubt() {
        return doubt;
    }

    private void setDoubt(Gap latest) {
        run.traces.leave(this, () -> doubt = latest);
    }

    /** Returns the results of a statement. It {@code isChecked} if it is a claim check that has found its row. */
    public List<State.Result> answered(StatementInRun statement, boolean isChecked, State.Result plain) {
        if (!run.followsRows) {
            return List.of(plain);
        }
        Invocation call = statement.call();
        run.hooks.rows().sent(statement, run.rows, plain.state());
        Optional<State.Result> saved = run.changes.savedOrDeleted(statement, plain);
        State state = saved.orElse(plain).state();
        for (ExecutedSql.Sql text : statement.texts()) {
            if (text.role().changesJobs() && text.role().rowWrite().isPresent()) {
                state = run.loaded.outdated(
                        statement,
                        run.model.sql().tableOf(text.role().rowWrite().get().table()),
                        state);
            }
        }
        State.Result result = run.loaded
                .flushedOrCleared(call, state)
                .giving(saved.orElse(plain).value());
        if (saved.isPresent()) {
            return List.of(result);
        }
        Optional<StatementRole> role = statement.texts().size() == 1
                ? Optional.of(statement.texts().get(0).role())
                : Optional.empty();
        if (role.flatMap(StatementRole::check).isPresent()) {
            return List.of(
                    isChecked
                            ? checked(statement, role.get().check().get(), result)
                            : plain.value().constant().isKnown()
                                    ? result
                                    : unlocked(statement, Optional.empty(), result));
        }
        Optional<RowRead> read = role.flatMap(StatementRole::rowRead);
        return loadedAgain(statement, read, result)
                .map(List::of)
                .or(() -> read.filter(
                                each -> flaw(statement, each, result.state()).isEmpty())
                        .map(each -> locked(statement, each, result)))
                .orElseGet(() -> List.of(unlocked(statement, read, result)));
    }

    private Optional<Gap> flaw(StatementInRun statement, RowRead read, State state) {
        Position at = statement.call().position();
        Optional<Transaction> transaction = state.on(statement.connection());
        if (read.flaw().isPresent()) {
            return Optional.of(
                    read.hasLock()
                            ? GapKind.FLAWED_LOCK.of(at.describe(), read.flaw().get())
                            : GapKind.LOADED_WITHOUT_LOCK.of(at));
        } else if (transaction.isEmpty()) {
            return Optional.of(
                    statement.call().frame().scope().doubt().orElse(GapKind.LOCK_WITHOUT_TRANSACTION.of(at)));
        }
        // A mapper's cache outlives the lock.
        return statement.texts().get(0).isMapperQuery() && transaction.get().failed()
                ? Optional.of(Gap.LOCK_LOST)
                : Optional.empty();
    }

    private State.Result unlocked(StatementInRun statement, Optional<RowRead> read, State.Result result) {
        Invocation call = statement.call();
        boolean isJob = run.model.sql().jobTableOf(call.type().content().name()).isPresent();
        boolean isCheck =
                statement.texts().stream().anyMatch(each -> each.role().check().isPresent());
        if (!isJob && !run.model.jobLoads().mayLoad(call.body(), call.call())) {
            return result;
        }
        setDoubt(
                isCheck
                        ? Gap.UNKNOWN_ENTITY
                        : read.flatMap(each -> flaw(statement, each, result.state()))
                                .orElse(GapKind.LOADED_WITHOUT_LOCK.of(call.position())));
        return run.loaded
                .add(
                        call.frame(),
                        call.span(),
                        isJob && !isCheck ? PathMark.Loaded.How.ITSELF : PathMark.Loaded.How.POSSIBLY,
                        result.state())
                .giving(result.value());
    }

    private State.Result checked(StatementInRun statement, StatementRole.Check check, State.Result result) {
        List<TrackedValue> key = statement.values(
                statement.texts().get(0),
                check.table().keyColumns().stream()
                        .filter(check.key()::containsKey)
                        .map(check.key()::get)
                        .toList(),
                result.state());
        return held(
                statement,
                check.table(),
                key,
                check.needsHeldJob() ? RowLock.OF_HELD_JOB : RowLock.BY_EPOCH,
                check.returnsWholeRow(),
                result);
    }

    private State.Result held(
            StatementInRun statement,
            ClaimTable table,
            List<TrackedValue> key,
            RowLock lock,
            boolean isWhole,
            State.Result result) {
        RowMapping mapping = entityOf(statement, table)
                .filter(any -> isWhole)
                .orElseGet(() -> new RowMapping(run.model.module(), table, false, Map.of(), Optional.empty()));
        return start(
                statement,
                new RowSource(statement.call().position(), mapping, "e", "", key.size(), false),
                key,
                LockedRow.NEW.with(new LockedRow.Held(lock)),
                result);
    }

    /** A load by the key of a locked entity gives that entity. After a claim check, it gives that of the held row. */
    private Optional<State.Result> loadedAgain(StatementInRun statement, Optional<RowRead> read, State.Result result) {
        Invocation call = statement.call();
        State state = result.state();
        List<TrackedValue> key = statement.texts().isEmpty() && ManagedEntities.findsById(call.name())
                ? call.arguments().stream()
                        .skip(call.arguments().size() > 1 ? 1 : 0)
                        .limit(1)
                        .toList()
                : read.filter(each ->
                                each.returnsWholeRow() && run.model.jobLoads().isOfJpa(call.body(), call.call()))
                        .map(each -> statement.values(statement.texts().get(0), each.key(), state))
                        .orElse(List.of());
        List<Integer> rows = run.model.sql().jobTableOf(call.type().content().name()).stream()
                .flatMap(table -> run.rows.withKey(table, key, statement.connection(), state))
                .toList();
        Optional<RowLock> lock = rows.stream()
                .map(row -> state.row(row).orElseThrow().lock())
                .filter(each -> each != RowLock.NONE)
                .max(Comparator.naturalOrder());
        return rows.stream()
                .filter(row -> run.rows.source(row).isManaged()
                        && state.row(row)
                                .filter(each -> each.all(LockedRow.Detached.class)
                                                .findAny()
                                                .isEmpty()
                                        && (lock.isEmpty() || each.lock() != RowLock.NONE))
                                .isPresent())
                .findFirst()
                .map(row -> result.with(valueOf(row, result.value())))
                .or(() -> lock.map(
                        each -> held(statement, run.rows.source(rows.get(0)).table(), key, each, true, result)));
    }

    private List<State.Result> locked(StatementInRun statement, RowRead read, State.Result result) {
        Invocation call = statement.call();
        Optional<RowMapping> entity = entityOf(statement, read.table())
                .filter(any -> read.returnsWholeRow() && run.model.jobLoads().isOfJpa(call.body(), call.call()));
        if (entity.isEmpty() && !read.returnsWholeRow() && read.columns().containsValue(read.alias())) {
            return List.of(unlocked(statement, Optional.empty(), result));
        } else if (read.key().isEmpty() && (entity.isEmpty() || run.stores.isEmpty())) {
            // A query without a key is no claim check, so its rows matter only for what is stored in them.
            return List.of(
                    entity.isEmpty()
                            ? result
                            : run.loaded.locked(call, result.state()).giving(result.value()));
        }
        RowMapping mapping = entity.orElseGet(() -> ReadColumns.of(run.model, call, read));
        ExecutedSql.Sql text = statement.texts().get(0);
        RowSource source = new RowSource(
                call.position(),
                mapping,
                read.alias(),
                condition(read, mapping, statement.values(text, read.parameters(), result.state())),
                read.key().size(),
                true);
        State.Result found =
                start(statement, source, statement.values(text, read.key(), result.state()), LockedRow.NEW, result);
        int row = number(statement, source);
        StaticType type = call.type();
        if (mapping.columns().containsKey(ReadColumns.ONLY_VALUE)) {
            return List.of(found.with(run.rows.column(row, ReadColumns.ONLY_VALUE, found)));
        } else if (!read.key().isEmpty() || ClaimTypes.isOptional(type.name()) || run.model.isEntity(type.name())) {
            return List.of(found);
        }
        return List.of(
                found.with(found.value().holding(new RowValue.Batch(row))),
                result.with(result.value().without(TrackedValue.Taint.CANDIDATE).holding(new RowValue.Others())));
    }

    private State.Result start(
            StatementInRun statement, RowSource source, List<TrackedValue> key, LockedRow first, State.Result result) {
        Invocation call = statement.call();
        LockedRow known =
                source.isManaged() && new LateLocks(run.model.graph()).mayLoadReadOnly(call.body(), call.call())
                        ? first.with(new LockedRow.ReadOnly(GapKind.READ_ONLY.of(call.position())))
                        : first;
        int row = number(statement, source);
        Optional<Gap> stale = !source.isManaged()
                ? Optional.empty()
                : statement.connection().equals(call.frame().scope().context())
                        ? run.loaded
                                .before(call.position(), statement.connection(), !source.isCurrent(), result.state())
                                .or(() -> extendedContext(call))
                        : Optional.of(Gap.OTHER_CONNECTION);
        State state = run.rows.lock(
                row,
                source,
                statement.connection(),
                key,
                stale.map(known::spoiled).orElse(known),
                result.state());
        setDoubt(Gap.UNKNOWN_ENTITY);
        return (source.isManaged() ? run.loaded.locked(call, state) : state)
                .giving(source.isManaged() || source.isCurrent() ? valueOf(row, result.value()) : result.value());
    }

    private Optional<Gap> extendedContext(Invocation query) {
        return run.model.jobLoads().implicit().isInExtendedContext(query.frame().member(), query.call())
                ? Optional.of(GapKind.EXTENDED_CONTEXT.of(query.position()))
                : Optional.empty();
    }

    private int number(StatementInRun statement, RowSource source) {
        return run.stack.place(
                statement.call().frame(), statement.call().span(), List.of(source.condition(), source.isCurrent()));
    }

    private TrackedValue valueOf(int row, TrackedValue value) {
        return (run.stores.isPresent() ? ReturnedRowsCheck.of(row, value) : value).holding(new RowValue.Whole(row));
    }

    private Optional<RowMapping> entityOf(StatementInRun statement, ClaimTable table) {
        Entities entities = Entities.of(run.model.module());
        return Stream.concat(entities.of(statement.call().type().content().name()).stream(), entities.all().stream())
                .filter(each -> run.model
                                .sql()
                                .jobTableOf(each.className())
                                .equals(Optional.of(run.model.sql().tableOf(table)))
                        && (each.tracked() || isAssumedSaved(statement.call(), each)))
                .findFirst()
                .map(each -> RowMapping.ofEntity(run.model, table, each));
    }

    /**
     * Without dirty checking, only a save makes a statement of the changes. The save is still checked like that of any
     * entity.
     */
    private boolean isAssumedSaved(Invocation query, Entities.Entity job) {
        return query.type().content().name().equals(job.className())
                && run.model.jobLoads().isOfJpa(query.body(), query.call())
                && run.stores.isPresent()
                && run.model.assumes(
                        Premise.SAVES_LOCKED_JOB,
                        query.position(),
                        "the job that is locked here is saved after its last change, with all of its columns");
    }

    private static String condition(RowRead read, RowMapping mapping, List<TrackedValue> values) {
        StringBuilder text = new StringBuilder(read.condition().get(0));
        for (int i = 0; i < values.size(); i++) {
            TrackedValue value = values.get(i);
            List<TrackedConstant> constants =
                    value.object() instanceof RowValue.AllOf all ? all.constants() : List.of(value.constant());
            // A native query binds an enum in its own way, and a derived one turns null into IS NULL.
            List<String> literals = constants.stream()
                    .filter(each -> !each.equals(TrackedConstant.NULL)
                            && (each.kind() != TrackedConstant.Kind.ENUM || mapping.namesEntity()))
                    .flatMap(each -> mapping.statusLiteral(each).stream())
                    .toList();
            String sql = literals.size() == constants.size() ? String.join(", ", literals) : ":p" + (i + 1);
            text.append(read.condition().get(i).matches("(?is).*\\bIN ?") ? "(" + sql + ")" : sql)
                    .append(read.condition().get(i + 1));
        }
        return text.toString();
    }
}
