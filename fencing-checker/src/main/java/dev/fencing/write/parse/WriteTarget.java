package dev.fencing.write.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.BooleanExpression;
import dev.fencing.sql.syntax.WithClause;
import dev.fencing.write.Assignment;
import dev.fencing.write.Condition;
import dev.fencing.write.TableReference;
import dev.fencing.write.Target;
import dev.fencing.write.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One table that an UPDATE or DELETE writes, with the join conditions that apply to it.
 *
 * @param conditions the conditions other than the statement's WHERE that hold for each written row
 * @param others the tables that are read
 * @param hidden names that do not refer to this table's columns, because an intermediate query redefines them
 * @param outer whether the statement's WHERE can refer to this table's columns
 * @param only the qualifiers of the assignments to this table; empty if all assignments apply
 * @param query the alias of the query through which the table is written
 */
record WriteTarget(
        Target target,
        List<Tokens> conditions,
        List<TableReference> others,
        Set<String> hidden,
        boolean outer,
        Set<String> only,
        Optional<String> query) {

    /** Creates a target that is written directly, not through a query. */
    WriteTarget(
            Target target,
            List<Tokens> conditions,
            List<TableReference> others,
            Set<String> hidden,
            boolean outer,
            Set<String> only) {
        this(target, conditions, others, hidden, outer, only, Optional.empty());
    }

    WriteTarget {
        conditions = List.copyOf(conditions);
        others = List.copyOf(others);
        hidden = Set.copyOf(hidden);
        only = Set.copyOf(only);
    }

    /**
     * Returns the condition of the written rows: the join conditions, and the parts of WHERE that apply to this table.
     */
    Condition condition(Optional<Tokens> where) {
        List<Tokens> parts = new ArrayList<>(conditions);
        if (outer && where.isPresent()) {
            if (hidden.isEmpty()) {
                parts.add(withoutQueryAlias(where.get()));
            } else {
                BooleanExpression.conjuncts(where.get()).stream()
                        .filter(this::appliesToTable)
                        .map(this::withoutQueryAlias)
                        .forEach(parts::add);
            }
        }
        return new Condition(parts);
    }

    private boolean appliesToTable(Tokens part) {
        return part.list().stream()
                .noneMatch(t -> t.isName() && hidden.contains(t.value().toLowerCase(Locale.ROOT)));
    }

    private Assignment withoutQueryAlias(Assignment assignment) {
        return new Assignment(
                assignment.qualifier().filter(q -> !query.equals(Optional.of(q))),
                assignment.column(),
                withoutQueryAlias(assignment.value()),
                assignment.added().map(this::withoutQueryAlias));
    }

    /** Removes the query's alias from qualified columns, because it is not in scope inside the query. */
    private Tokens withoutQueryAlias(Tokens expression) {
        if (query.isEmpty()) {
            return expression;
        }
        List<Token> own = new ArrayList<>();
        for (int i = 0; i < expression.size(); i++) {
            boolean qualifies = expression.is(i + 1, ".") && !expression.is(i - 1, ".") && isQuery(expression.get(i));
            if (qualifies) {
                i++;
            } else {
                own.add(expression.get(i));
            }
        }
        return new Tokens(expression.text(), own);
    }

    private boolean isQuery(Token token) {
        return token.isName() && query.equals(Optional.of(token.value().toLowerCase(Locale.ROOT)));
    }

    /** Returns the assignments that may apply to this table. */
    List<Assignment> assignments(List<Assignment> all) {
        if (query.isPresent()) {
            return all.stream().map(this::withoutQueryAlias).toList();
        }
        if (only.isEmpty()) {
            return all;
        }
        return all.stream()
                .filter(a -> a.qualifier().map(only::contains).orElse(true))
                .toList();
    }

    /** Returns the tables that an UPDATE writes: the listed tables that have an assignment. */
    static List<WriteTarget> ofUpdate(
            ParseContext context, JoinedTables targets, JoinedTables joined, List<Assignment> assignments) {
        List<Item> tables = targets.tables();
        List<WriteTarget> written = new ArrayList<>();
        if (tables.size() == 1) {
            Set<String> assigned = assignments.stream().map(Assignment::column).collect(Collectors.toSet());
            single(context, tables.get(0), joined, assigned, written);
            return written;
        }
        // No database with multi-table UPDATE can write through a derived table.
        boolean anyTable = tables.stream().anyMatch(item -> isTable(context, item));
        for (Item item : tables) {
            if (anyTable && !isTable(context, item)) {
                continue;
            }
            Set<String> names = namesOf(item);
            boolean assigned = assignments.isEmpty()
                    || assignments.stream()
                            .anyMatch(a -> a.qualifier().map(names::contains).orElse(true));
            if (assigned) {
                resolve(
                        context,
                        item,
                        Set.of(),
                        targets.conditionsFor(item),
                        targets.referencesExcept(item),
                        names,
                        written);
            }
        }
        return written;
    }

    /**
     * Resolves the single target of an UPDATE or DELETE, which may be an alias from its FROM clause.
     *
     * @param assigned the assigned columns; none for a DELETE
     */
    static void single(
            ParseContext context, Item target, JoinedTables joined, Set<String> assigned, List<WriteTarget> into) {
        Optional<String> simple = target.table().flatMap(TableNames.Found::simple);
        Optional<Item> source = simple.filter(s -> target.alias().isEmpty())
                .flatMap(joined::named)
                .or(() -> byTable(context, target, joined));
        if (source.isPresent()) {
            Item item = source.get();
            resolve(context, item, assigned, joined.conditionsFor(item), joined.referencesExcept(item), Set.of(), into);
        } else {
            resolve(context, target, assigned, joined.conditions(), joined.references(), Set.of(), into);
        }
    }

    /**
     * Finds the target in the FROM clause by table name. In SQL Server, {@code UPDATE dbo.t … FROM dbo.t AS a} writes
     * the rows of {@code a}.
     */
    private static Optional<Item> byTable(ParseContext context, Item target, JoinedTables joined) {
        if (!context.dialect().fromExplainsTarget()
                || target.alias().isPresent()
                || target.table().isEmpty()) {
            return Optional.empty();
        }
        List<Item> same = joined.tables().stream()
                .filter(item -> item.table().isPresent()
                        && sameTable(
                                item.table().get().name(), target.table().get().name()))
                .toList();
        return same.size() == 1 ? Optional.of(same.get(0)) : Optional.empty();
    }

    private static boolean sameTable(Target.Name a, Target.Name b) {
        return a instanceof Target.Name.Known x
                && b instanceof Target.Name.Known y
                && x.table().matches(y.table());
    }

    private static boolean isTable(ParseContext context, Item item) {
        return item.table().isPresent()
                && item.table()
                        .flatMap(TableNames.Found::simple)
                        .map(context.ctes()::get)
                        .isEmpty();
    }

    private static Set<String> namesOf(Item item) {
        Set<String> names = new LinkedHashSet<>();
        item.alias().ifPresent(names::add);
        if (item.table().isPresent() && item.table().get().name() instanceof Target.Name.Known known) {
            names.add(known.table().name());
        }
        return names;
    }

    /**
     * Adds the item's table to {@code into}. If the item is a query, adds its base tables that have assigned columns.
     */
    static void resolve(
            ParseContext context,
            Item item,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            Set<String> only,
            List<WriteTarget> into) {
        if (item.table().isEmpty()) {
            item.subquery()
                    .ifPresent(query ->
                            QueryTargets.resolve(context, query, item.alias(), assigned, conditions, others, into));
            return;
        }
        TableNames.Found table = item.table().get();
        Optional<Tokens> cte = table.simple().map(context.ctes()::get).map(WithClause.CommonTable::query);
        if (cte.isPresent() && context.dialect().updatesThroughQueries()) {
            QueryTargets.resolve(
                    context, cte.get(), item.alias().or(table::simple), assigned, conditions, others, into);
            boolean same = into.stream().anyMatch(w -> sameTable(w.target().name(), table.name()));
            if (same || context.dialect().queriesHideTables()) {
                return;
            }
        }
        into.add(new WriteTarget(context.target(table, item.alias()), conditions, others, Set.of(), true, only));
    }
}
