package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.WithClause;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One table that an UPDATE or DELETE writes, with the join conditions that apply to it.
 *
 * @param conditions the conditions other than the statement's WHERE that hold for each written row
 * @param others the other tables that the statement reads
 * @param hidden if the table is written through a query, the column names that mean something else outside that query,
 *     such as {@code epoch} after {@code SELECT created AS epoch}
 * @param whereApplies whether the statement's WHERE can refer to this table's columns
 * @param qualifiers in a multi-table UPDATE, the alias and name that mark an assignment as this table's, as in
 *     {@code SET i.quantity = 0}; empty if all assignments apply
 * @param queryAlias if the table is written through a CTE or inline view, the alias of that query
 */
record WriteTarget(
        Target target,
        List<Tokens> conditions,
        List<TableReference> others,
        Set<String> hidden,
        boolean whereApplies,
        Set<String> qualifiers,
        Optional<String> queryAlias) {

    WriteTarget {
        conditions = List.copyOf(conditions);
        others = List.copyOf(others);
        hidden = Set.copyOf(hidden);
        qualifiers = Set.copyOf(qualifiers);
    }

    /**
     * Returns the condition of the written rows: the join conditions, and the parts of WHERE that apply to this table.
     */
    Condition condition(Optional<Tokens> where) {
        List<Tokens> parts = new ArrayList<>(conditions);
        if (whereApplies && where.isPresent()) {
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
        return part.list().stream().noneMatch(t -> t.isName() && hidden.contains(t.lowerCase()));
    }

    private Assignment withoutQueryAlias(Assignment assignment) {
        return new Assignment(
                assignment.qualifier().filter(q -> !queryAlias.equals(Optional.of(q))),
                assignment.column(),
                withoutQueryAlias(assignment.value()),
                assignment.added().map(this::withoutQueryAlias));
    }

    /**
     * Rewrites {@code q.column} as {@code column}, where {@code q} is {@link #queryAlias}. The proofs know the table
     * only by the name that it has inside the query.
     */
    private Tokens withoutQueryAlias(Tokens expression) {
        if (queryAlias.isEmpty()) {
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
        return token.isName() && queryAlias.equals(Optional.of(token.lowerCase()));
    }

    /** Returns the assignments that may apply to this table. */
    List<Assignment> assignments(List<Assignment> all) {
        if (queryAlias.isPresent()) {
            return all.stream().map(this::withoutQueryAlias).toList();
        }
        if (qualifiers.isEmpty()) {
            return all;
        }
        return all.stream()
                .filter(a -> a.qualifier().map(qualifiers::contains).orElse(true))
                .toList();
    }

    /**
     * Returns the tables that an UPDATE writes. In MySQL's {@code UPDATE a JOIN b … SET …}, these are the tables to
     * which an assignment may apply.
     */
    static List<WriteTarget> ofUpdate(
            ParseContext context, JoinedTables targets, JoinedTables joined, List<Assignment> assignments) {
        List<Item> tables = targets.tables();
        List<WriteTarget> written = new ArrayList<>();
        if (tables.size() == 1) {
            Set<String> assigned = assignments.stream().map(Assignment::column).collect(Collectors.toSet());
            resolveSingle(context, tables.get(0), joined, assigned, written);
            return written;
        }
        // Skip subqueries and CTEs that are joined to a real table: a multi-table UPDATE can only read them.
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
    static void resolveSingle(
            ParseContext context, Item target, JoinedTables joined, Set<String> assigned, List<WriteTarget> into) {
        Optional<String> simple = target.table().flatMap(TargetNameParser.Found::simple);
        Optional<Item> source = simple.filter(s -> target.alias().isEmpty())
                .flatMap(joined::named)
                .or(() -> findByTableName(context, target, joined));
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
    private static Optional<Item> findByTableName(ParseContext context, Item target, JoinedTables joined) {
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
        return item.table().isPresent() && context.cte(item).isEmpty();
    }

    private static Set<String> namesOf(Item item) {
        Set<String> names = new LinkedHashSet<>();
        item.alias().ifPresent(names::add);
        item.table().flatMap(TargetNameParser.Found::known).ifPresent(table -> names.add(table.name()));
        return names;
    }

    /**
     * Adds the table of a FROM item to {@code into}. If the item is a subquery or CTE, adds the tables that are written
     * through it instead.
     */
    static void resolve(
            ParseContext context,
            Item item,
            Set<String> assigned,
            List<Tokens> conditions,
            List<TableReference> others,
            Set<String> qualifiers,
            List<WriteTarget> into) {
        if (item.table().isEmpty()) {
            item.subquery()
                    .ifPresent(query -> QueryTargets.resolve(
                            context, item, query, item.alias(), assigned, conditions, others, into));
            return;
        }
        TargetNameParser.Found table = item.table().get();
        Optional<Tokens> cte = context.cte(item).map(WithClause.CommonTable::query);
        if (cte.isPresent() && context.dialect().updatesThroughQueries()) {
            QueryTargets.resolve(
                    context, item, cte.get(), item.alias().or(table::simple), assigned, conditions, others, into);
            boolean same = into.stream().anyMatch(w -> sameTable(w.target().name(), table.name()));
            if (same || context.dialect().queriesHideTables()) {
                return;
            }
        }
        into.add(new WriteTarget(
                context.target(table, item.alias()), conditions, others, Set.of(), true, qualifiers, Optional.empty()));
    }
}
