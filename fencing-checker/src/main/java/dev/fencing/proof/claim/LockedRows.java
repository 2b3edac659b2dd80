package dev.fencing.proof.claim;

import dev.fencing.proof.OperandParser;
import dev.fencing.proof.Scope;
import dev.fencing.proof.Term;
import dev.fencing.proof.TermParser;
import dev.fencing.proof.fence.Verdict.TokenUse;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Query;
import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import dev.fencing.write.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Traces a value to the locking query that returned it: a subquery, a joined query, or an earlier query of the same
 * transaction. A row that is selected by such a value is still in a state which that query admitted.
 */
final class LockedRows {

    /** @param row identifies the result row, so that two columns can be known to belong together */
    private record Origin(String column, Predicate<RowState> states, String row) {}

    private final ClaimTable table;
    private final Scope scope;
    private final RowChange change;
    private final ClaimSetting setting;
    private final Optional<List<TokenUse>> uses;

    /** Queries left to follow. They may refer to each other; past this, a row does not count as locked. */
    private int budget = 64;

    LockedRows(RowChange change, ClaimSetting setting, Optional<List<TokenUse>> uses) {
        this.table = change.table();
        this.scope = change.scope();
        this.change = change;
        this.setting = setting;
        this.uses = uses;
    }

    RowCondition conditionsIn(Scope names) {
        return new RowCondition(names, change, this, term -> Equality.column(term, names), uses);
    }

    /** Returns the states of a row whose column equals the value, or one of the values. */
    Predicate<RowState> equalTo(String column, Tokens expression, Scope names) {
        Tokens value = TermParser.withoutParentheses(
                expression.is(0, "ANY") || expression.is(0, "SOME")
                        ? expression.part(1, expression.size())
                        : expression);
        value = value.is(0, "ARRAY") ? value.part(1, value.size()) : value;
        if (value.is(0, "(") && Query.startsAt(TokenCursor.of(value), 1)) {
            return in(List.of(column), value);
        }
        return names.equals(scope) ? key(column, value).map(Origin::states).orElse(RowCondition.ANY) : RowCondition.ANY;
    }

    Predicate<RowState> in(List<String> columns, Tokens query) {
        Predicate<RowState> states = RowCondition.ANY;
        for (int i = 0; i < columns.size(); i++) {
            Optional<Origin> origin = result(query, String.valueOf(i + 1));
            if (origin.isEmpty() || !origin.get().column().equals(columns.get(i))) {
                return RowCondition.ANY;
            }
            states = isKey(columns.get(i)) ? origin.get().states() : states;
        }
        return states;
    }

    /** Returns what the earlier queries of a routine, and the tests of their results, establish about the row. */
    Predicate<RowState> inRoutine(List<Equality> required) {
        List<Predicate<RowState>> known = new ArrayList<>();
        for (RoutineLock lock : setting.locks()) {
            if (isSameRow(lock, required)) {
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

    /** Whether the value is the epoch that a locking query returned for the row that is written. */
    boolean isEpoch(Term value, List<Equality> required) {
        return origin(value)
                .filter(epoch -> epoch.column().equals(table.epochColumn()))
                .filter(epoch -> required.stream()
                                .flatMap(each -> key(each.column(), each.value()).stream())
                                .anyMatch(key -> key.row().equals(epoch.row()))
                        || setting.locks().stream()
                                .anyMatch(lock -> lock.column(value).isPresent() && isSameRow(lock, required)))
                .isPresent();
    }

    private boolean isSameRow(RoutineLock lock, List<Equality> required) {
        if (required.stream()
                .anyMatch(each -> isKey(each.column())
                        && variable(lock, TermParser.read(each.value()))
                                .filter(origin -> origin.column().equals(each.column()))
                                .isPresent())) {
            return true;
        }
        // Otherwise both statements must select the row by the same parameters. A query with a limit has no unique key.
        Optional<QuerySource> source = QuerySource.of(lock.select(), List.of());
        if (!lock.found()
                || source.isEmpty()
                || !lock.select().tail().is(0, "FOR")
                || lock.query().list().stream().anyMatch(token -> token.is("LIMIT"))) {
            return false;
        }
        List<Equality> keys = Equality.in(List.of(lock.select().where()), scopeOf(source.get())).stream()
                .filter(each -> isKey(each.column())
                        && new OperandParser(scope).read(each.value()).token().isPresent())
                .toList();
        return !keys.isEmpty()
                && keys.stream()
                        .allMatch(key -> required.stream()
                                .anyMatch(each -> each.column().equals(key.column())
                                        && Equality.key(each.value()).equals(Equality.key(key.value()))));
    }

    /** Any column without another role is taken for a key, which includes row ids such as ctid. */
    private boolean isKey(String column) {
        return !List.of(table.epochColumn(), table.statusColumn(), table.leaseColumn())
                .contains(column);
    }

    private Optional<Origin> key(String column, Tokens value) {
        Term term = TermParser.read(value);
        return isKey(column)
                        && setting.boundTo(term).filter(BoundValue::incremented).isEmpty()
                ? origin(term).filter(origin -> origin.column().equals(column))
                : Optional.empty();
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

    /** An unqualified name belongs to a joined query only if the query made that name up. */
    private Optional<Origin> renamed(String name) {
        return scope.others().stream()
                .filter(other -> other.column(name).isPresent())
                .flatMap(other -> result(other, name).stream())
                .filter(origin -> !origin.column().equals(name))
                .findFirst();
    }

    /** The parameters of another statement are not those of the write, so its epoch comparisons do not count. */
    private Optional<Origin> selected(BoundValue.Selected value) {
        return new LockedRows(change, ClaimSetting.NONE, Optional.empty()).result(value.query(), value.column());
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

    /** @param column the label of a result column, or its position counted from 1 */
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
        int index = column.matches("\\d{1,4}")
                ? Integer.parseInt(column) - 1
                : labels(query, first).indexOf(column);
        List<Origin> origins = new ArrayList<>();
        for (Select select : branches) {
            if (index >= 0
                    && index < select.values().size()
                    && TermParser.read(select.values().get(index)) instanceof Term.Column item) {
                column(select, item).ifPresent(origins::add);
            }
        }
        return origins.size() == branches.size()
                        && origins.stream().map(Origin::column).distinct().count() == 1
                ? origins.stream()
                        .reduce((one, other) ->
                                new Origin(one.column(), one.states().or(other.states()), one.row() + other.row()))
                : Optional.empty();
    }

    private static List<String> labels(Tokens query, Select select) {
        List<String> labels = new ArrayList<>();
        int i = 0;
        for (Tokens item : select.values()) {
            while (i < query.size() && query.get(i).start() < item.end()) {
                i++;
            }
            int alias = query.is(i, "AS") ? i + 1 : i;
            boolean aliased = alias < query.size()
                    && query.get(alias).isName()
                    && !query.is(alias, "FROM")
                    && !query.is(alias, "INTO");
            labels.add(query.nameOf(query.get(aliased ? alias : Math.max(0, i - 1))));
        }
        return labels;
    }

    private Optional<Origin> column(Select select, Term.Column column) {
        return QuerySource.of(select, column.qualifiers())
                .flatMap(source -> column(select, source, column.name()).map(origin -> via(source.alias(), origin)));
    }

    private Optional<Origin> column(Select select, QuerySource source, String column) {
        if (source.table().isEmpty()) {
            return result(source.tokens(), column);
        }
        TableName name = source.table().get();
        Optional<TableReference> query = named(name.toString());
        if (query.isPresent()) {
            return result(query.get(), column);
        }
        boolean locked = source.isLockedBy(select)
                || (uses.isPresent() && scope.tokens().rules().writesTakeTurns());
        return locked && table.name().matches(name)
                ? Optional.of(new Origin(
                        column,
                        conditionsIn(scopeOf(source)).where(select.where()),
                        "@"
                                + select.tokens()
                                        .text()
                                        .sourceOffset(select.from().tokens().start())))
                : Optional.empty();
    }

    private static Origin via(String alias, Origin origin) {
        return new Origin(origin.column(), origin.states(), alias + "/" + origin.row());
    }

    private Scope scopeOf(QuerySource source) {
        return new Scope(
                source.alias(),
                Optional.empty(),
                scope.epoch(),
                Optional.empty(),
                List.of(),
                scope.derived(),
                scope.tokens());
    }
}
