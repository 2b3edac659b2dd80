package dev.fencing.sql.proof.claim;

import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sql.proof.OperandParser;
import dev.fencing.sql.proof.Scope;
import dev.fencing.sql.proof.Term;
import dev.fencing.sql.proof.TermParser;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds out what is known about a row that is locked before it is written. In {@code UPDATE jobs … WHERE id IN (SELECT
 * id FROM jobs WHERE status = 'NEW' FOR UPDATE)}, the lock ensures that the updated row still has the status
 * {@code NEW}. The locking query may be a subquery, a joined query or an earlier query of the same transaction.
 */
final class PriorLocks {

    /**
     * Records that a value was read from a column of a locked row, as {@code v_id} is by {@code SELECT id INTO v_id
     * FROM jobs … FOR UPDATE}.
     *
     * @param row identifies the query's result row; two origins with the same {@code row} are columns of the same row
     * @param required the equalities that the locking query requires of the row
     * @param states the states in which the locking query selects a row
     */
    private record Origin(String column, Predicate<RowState> states, String row, List<Equality> required) {}

    private final Map<String, Optional<Origin>> joins = new HashMap<>();
    private final ClaimTable table;
    private final Scope scope;
    private final RowChange change;
    private final ClaimSetting setting;
    private final Optional<List<EpochUse>> uses;
    private final List<Equality> required;
    private final JoinKey key;

    /**
     * How many more queries may be followed when tracing a value. The limit is needed because queries may refer to each
     * other in a cycle. Once it is used up, a row does not count as locked.
     */
    private int budget = 64;

    /** Whether a query counts even without a lock, which then only shows what the row was like. */
    private boolean readsPast;

    /** @param required the {@code column = value} tests in the write's condition */
    PriorLocks(RowChange change, ClaimSetting setting, Optional<List<EpochUse>> uses, List<Equality> required) {
        this.required = required;
        this.key = new JoinKey(change.table(), change.scope());
        this.table = change.table();
        this.scope = change.scope();
        this.change = change;
        this.setting = setting;
        this.uses = uses;
    }

    ClaimSetting setting() {
        return setting;
    }

    /**
     * Returns the columns on which the write is joined to a locking query, if they are not the table's key and so may
     * also match rows that were not locked. Otherwise returns an empty list.
     */
    List<String> rejectedJoin() {
        return key.rejected();
    }

    RowCondition conditionsIn(Scope names) {
        return new RowCondition(names, change, this, term -> Equality.column(term, names), uses);
    }

    /**
     * Returns the states that a row can be in if it passes {@code column = expression} or {@code column IN (query)}.
     * The test rules out states only if the value comes from a query that locked the row.
     */
    Predicate<RowState> equalTo(String column, Tokens expression, Scope names) {
        Tokens value = TermParser.withoutParentheses(
                expression.is(0, "ANY") || expression.is(0, "SOME")
                        ? expression.part(1, expression.size())
                        : expression);
        value = value.is(0, "ARRAY") ? value.part(1, value.size()) : value;
        if (value.is(0, "(") && Query.startsAt(TokenCursor.of(value), 1)) {
            return in(List.of(column), value, names);
        }
        return names.equals(scope) ? key(column, value).map(Origin::states).orElse(RowCondition.ANY) : RowCondition.ANY;
    }

    Predicate<RowState> in(List<String> columns, Tokens query, Scope names) {
        Optional<Origin> row = Optional.empty();
        for (int i = 0; i < columns.size(); i++) {
            Optional<Origin> origin = result(query, String.valueOf(i + 1));
            if (origin.isEmpty() || !origin.get().column().equals(columns.get(i))) {
                return RowCondition.ANY;
            }
            row = origin;
        }
        List<Equality> own = names.equals(scope) ? required : List.of();
        return row.filter(origin -> key.identifies(columns, own, origin.required()))
                .map(Origin::states)
                .orElse(RowCondition.ANY);
    }

    /**
     * Returns the states that the written row can be in, given the queries that locked it earlier in the same stored
     * routine and the IF statements that test their results.
     */
    Predicate<RowState> inRoutine() {
        List<Predicate<RowState>> known = new ArrayList<>();
        for (RoutineLock lock : setting.locks()) {
            if (isSameRow(lock)) {
                column(lock.select(), new Term.Column(List.of(), table.epochColumn()))
                        .ifPresent(origin -> known.add(origin.states()));
                RowCondition tests = new RowCondition(
                        scope, change, this, term -> variable(lock, term).map(Origin::column), Optional.empty());
                lock.passed().forEach(test -> known.add(tests.where(test)));
                lock.failed().forEach(test -> known.add(tests.whereNot(test)));
            }
        }
        return RowCondition.all(known);
    }

    /**
     * Whether the SQL value is the epoch that a locking query, such as {@code SELECT … FOR UPDATE}, read from the row
     * that is being written.
     */
    boolean isEpoch(Term value) {
        return origin(value)
                .filter(epoch -> epoch.column().equals(table.epochColumn()))
                .filter(epoch -> isWritten(epoch)
                        || setting.locks().stream()
                                .anyMatch(lock -> lock.column(value).isPresent() && isSameRow(lock)))
                .isPresent();
    }

    /**
     * Whether the Java value is the epoch that a locking query read from the row that is being written. A constant
     * added to the value, as in {@code epoch + 1}, is ignored.
     */
    boolean isEpoch(BoundValue value) {
        return value.selected()
                .flatMap(this::selected)
                .filter(epoch -> epoch.column().equals(table.epochColumn()) && isWritten(epoch))
                .isPresent();
    }

    /**
     * Whether the write's condition is certain to match a row that an earlier query has locked. The condition must
     * compare the row's key with the key that the query returned; any other test in it must only repeat a value that
     * the query required or returned.
     */
    boolean findsLockedRow(List<Tokens> condition) {
        Optional<Origin> row = required.stream()
                .filter(each -> setting.boundTo(TermParser.parse(each.value())).isPresent())
                .flatMap(each -> key(each.column(), each.value()).stream())
                .findFirst();
        return row.isPresent()
                && Equality.consistsOf(
                        condition,
                        scope,
                        each -> joined(each)
                                        .filter(origin ->
                                                origin.row().equals(row.get().row()))
                                        .isPresent()
                                || row.get().required().stream().anyMatch(each.inlined(setting, table)::isSameAs));
    }

    /**
     * Whether the write changes the same row from which a locking query read {@code column}. That is so if the write's
     * condition compares the table's key with the key that the query returned.
     */
    private boolean isWritten(Origin column) {
        List<String> joined = required.stream()
                .filter(each -> joined(each)
                        .filter(origin -> origin.row().equals(column.row()))
                        .isPresent())
                .map(Equality::column)
                .toList();
        return key.identifies(joined, required, column.required());
    }

    /**
     * If the write compares the key and the epoch with those of one row of an earlier query, returns the states in
     * which that query selects a row.
     */
    Optional<Predicate<RowState>> whenEpochWasRead() {
        return read(table.epochColumn())
                .filter(epoch -> table.hasTicket()
                        || table.keyColumns().stream()
                                .allMatch(column -> read(column)
                                        .filter(each -> each.row().equals(epoch.row()))
                                        .isPresent()))
                .map(Origin::states);
    }

    private Optional<Origin> read(String column) {
        return required.stream()
                .filter(each -> each.column().equals(column))
                .flatMap(each -> setting
                        .boundTo(TermParser.parse(each.value()))
                        .filter(value -> !value.incremented() && (value.kind() != BoundValue.Kind.PASSED || freesJob()))
                        .flatMap(BoundValue::read)
                        .stream())
                .flatMap(value -> {
                    PriorLocks past =
                            new PriorLocks(change, ClaimSetting.of(value.bound()), Optional.empty(), List.of());
                    past.readsPast = true;
                    return past.result(value.query(), value.column()).stream();
                })
                .filter(origin -> origin.column().equals(column))
                .findFirst();
    }

    /** A helper that leaves the job held may be a claim check, which must not pass with an epoch that was only seen. */
    private boolean freesJob() {
        return table.hasStatus()
                ? change.status() == StatusValue.FREE
                : change.to(table.leaseColumn()).anyMatch(each -> RowChange.isCleared(each.value()));
    }

    private boolean isSameRow(RoutineLock lock) {
        List<Origin> joined = required.stream()
                .flatMap(
                        each -> variable(lock, TermParser.parse(each.value()))
                                .filter(origin -> origin.column().equals(each.column()))
                                .stream())
                .toList();
        if (!joined.isEmpty()
                && key.identifies(
                        joined.stream().map(Origin::column).toList(),
                        required,
                        joined.get(0).required())) {
            return true;
        }
        // The write does not use a key that the query returned, so both statements must select the row by the same
        // parameters, as in WHERE id = p_id. A LIMIT suggests that the query's condition matches several rows.
        Optional<QuerySource> source = QuerySource.of(lock.select(), List.of());
        if (!lock.found()
                || source.isEmpty()
                || !lock.select().tail().is(0, "FOR")
                || lock.query().hasAny("LIMIT")) {
            return false;
        }
        List<Equality> keys = Equality.in(List.of(lock.select().where()), scopeOf(source.get())).stream()
                .filter(each -> key.mayInclude(each.column())
                        && new OperandParser(scope).parse(each.value()).epoch().isPresent())
                .toList();
        return keys.stream().allMatch(each -> required.stream().anyMatch(each::isSameAs))
                && key.identifies(keys.stream().map(Equality::column).toList(), List.of(), List.of());
    }

    private Optional<Origin> key(String column, Tokens value) {
        return joined(new Equality(column, value))
                .filter(origin -> key.isDeclared()
                        ? key.identifies(List.of(column), required, origin.required()) || isWritten(origin)
                        : key.mayInclude(column));
    }

    /**
     * For a test {@code column = value}, returns the origin of the value if it was read from that same column of a
     * locked row, as in {@code jobs.id = locked.id}.
     */
    private Optional<Origin> joined(Equality equality) {
        String name = equality.value().start() + equality.column();
        Optional<Origin> known = joins.get(name);
        if (known == null) {
            Term term = TermParser.parse(equality.value());
            known = setting.boundTo(term).filter(BoundValue::incremented).isEmpty()
                    ? origin(term).filter(origin -> origin.column().equals(equality.column()))
                    : Optional.empty();
            joins.put(name, known);
        }
        return known;
    }

    private Optional<Origin> origin(Term term) {
        if (term instanceof Term.Column column && column.qualifiers().size() == 1 && scope.isRow(term)) {
            return named(column.qualifiers().get(0)).flatMap(query -> result(query, column.name()));
        }
        return setting.locks().stream()
                .flatMap(lock -> variable(lock, term).stream())
                .findFirst()
                .or(() -> setting.boundTo(term).flatMap(BoundValue::selected).flatMap(this::selected))
                .or(() -> term instanceof Term.Column column
                                && column.qualifiers().isEmpty()
                        ? renamed(column.name())
                        : Optional.empty());
    }

    /**
     * Traces an unqualified name to a joined query that defines it as an alias, as {@code SELECT id AS next_id} does.
     * Without an alias, the name could be a column of the written table instead.
     */
    private Optional<Origin> renamed(String name) {
        return scope.others().stream()
                .filter(other -> other.column(name).isPresent())
                .flatMap(other -> result(other, name).stream())
                .filter(origin -> !origin.column().equals(name))
                .findFirst();
    }

    /**
     * Traces a Java value back to the column that an earlier {@code SELECT … FOR UPDATE} returned. That SELECT has its
     * own parameters, so a test such as {@code epoch = ?} in it does not show that the write compares the epoch.
     */
    private Optional<Origin> selected(BoundValue.Selected value) {
        return new PriorLocks(change, ClaimSetting.of(value.bound()), Optional.empty(), List.of())
                .result(value.query(), value.column());
    }

    private Optional<Origin> variable(RoutineLock lock, Term term) {
        return lock.column(term).flatMap(column -> result(lock.query(), column));
    }

    private Optional<TableReference> named(String alias) {
        return scope.others().stream()
                .filter(other -> other.query().isPresent() && other.alias().equals(Optional.of(alias)))
                .findFirst();
    }

    private Optional<Origin> result(TableReference reference, String name) {
        int index = reference.columns().stream()
                .map(TableReference.Column::name)
                .toList()
                .indexOf(name);
        return reference
                .query()
                .flatMap(query -> {
                    int items = Query.of(query)
                            .knownBranches()
                            .map(all -> all.get(0).values().size())
                            .orElse(0);
                    return result(
                            query, items > 0 && items == reference.columns().size() ? String.valueOf(index + 1) : name);
                })
                .map(origin -> via(reference.alias().orElse(""), origin));
    }

    /**
     * Traces a result column of a query back to a column of the claim table. Returns empty unless the query locks the
     * row from which the value comes.
     *
     * @param column the name of the result column, or its 1-based position
     */
    private Optional<Origin> result(Tokens query, String column) {
        List<Select> branches =
                --budget < 0 ? List.of() : Query.of(query).knownBranches().orElse(List.of());
        if (branches.isEmpty()) {
            return Optional.empty();
        }
        Select first = branches.get(0);
        if (first.values().isEmpty()) {
            return branches.size() == 1 ? column(first, new Term.Column(List.of(), column)) : Optional.empty();
        }
        int index = column.matches("\\d{1,4}") ? Integer.parseInt(column) - 1 : position(first, column);
        List<Origin> origins = new ArrayList<>();
        for (Select select : branches) {
            if (index >= 0
                    && index < select.values().size()
                    && TermParser.parse(select.values().get(index)) instanceof Term.Column item) {
                column(select, item).ifPresent(origins::add);
            }
        }
        return origins.size() == branches.size()
                        && origins.stream().map(Origin::column).distinct().count() == 1
                ? origins.stream()
                        .reduce((one, other) -> new Origin(
                                one.column(), one.states().or(other.states()), one.row() + other.row(), List.of()))
                : Optional.empty();
    }

    /** Libraries fill the field {@code taskId} from the label {@code task_id}, and from {@code taskId} too. */
    private static int position(Select select, String label) {
        List<Optional<String>> names =
                select.items().stream().map(SelectItem::name).toList();
        return names.indexOf(Optional.of(names.contains(Optional.of(label)) ? label : label.replace("_", "")));
    }

    private Optional<Origin> column(Select select, Term.Column column) {
        return QuerySource.of(select, column.qualifiers())
                .flatMap(source -> column(select, source, column.name()).map(origin -> via(source.alias(), origin)));
    }

    private Optional<Origin> column(Select select, QuerySource source, String column) {
        if (source.table().isEmpty()) {
            return result(source.source().body(), column);
        }
        TableName name = source.table().get();
        Optional<TableReference> query = named(name.toString());
        if (query.isPresent()) {
            return result(query.get(), column);
        }
        boolean locked = readsPast
                || source.isLockedBy(select)
                || (uses.isPresent() && scope.epochNames().rules().writesTakeTurns());
        return locked && table.name().matches(name)
                ? Optional.of(new Origin(
                        column,
                        conditionsIn(scopeOf(source)).where(select.where()),
                        "@"
                                + select.tokens()
                                        .text()
                                        .sourceOffset(select.from().tokens().start()),
                        Equality.in(List.of(select.where()), scopeOf(source)).stream()
                                .map(each -> each.inlined(setting, table))
                                .toList()))
                : Optional.empty();
    }

    private static Origin via(String alias, Origin origin) {
        return new Origin(origin.column(), origin.states(), alias + "/" + origin.row(), origin.required());
    }

    private Scope scopeOf(QuerySource source) {
        return Scope.ofQuery(source.alias(), scope.epoch(), scope.derived(), scope.epochNames());
    }
}
