package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Join;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The resolved tables of a FROM clause, and the join conditions that hold for the rows of each.
 *
 * @param end the index of the first token after the tables
 */
record JoinedTables(List<Item> items, int end) {

    /**
     * The most tables that one statement may write and still be analysed; no database allows as many. A limit is needed
     * because each write lists all other tables, which takes quadratic time.
     */
    static final int MAX_TARGETS = Limit.WRITTEN_TABLES.value();

    JoinedTables {
        items = List.copyOf(items);
    }

    /**
     * One table, subquery or function of the FROM clause.
     *
     * @param chain the number of the comma-separated part that contains it; in {@code a JOIN b, c}, {@code a} and
     *     {@code b} are in one chain and {@code c} is in the next
     * @param conditions the conditions of its join, from ON or USING
     * @param members if this item is a join in parentheses, the items inside it
     */
    record Item(
            TableSource source,
            Optional<TargetNameParser.Found> table,
            int chain,
            List<Tokens> conditions,
            List<Item> members,
            TableReference reference) {

        Optional<String> alias() {
            return source.alias();
        }

        Optional<Tokens> subquery() {
            return source.kind() == TableSource.Kind.SUBQUERY ? Optional.of(source.body()) : Optional.empty();
        }

        /**
         * Whether both items are the same entry of the FROM clause. Unlike {@code equals}, this takes constant time.
         */
        boolean is(Item other) {
            return source.tokens() == other.source.tokens();
        }

        /** Whether {@code name} is this item's alias or, if it has no alias, the name of its table. */
        boolean isNamed(String name) {
            return alias().or(() -> table.flatMap(TargetNameParser.Found::known).map(TableName::name))
                    .equals(Optional.of(name));
        }

        private Join.Type join() {
            return source.join().type();
        }
    }

    /** Returns all items, with each join in parentheses replaced by its members. */
    List<Item> tables() {
        List<Item> tables = new ArrayList<>();
        collect(items, tables);
        return tables;
    }

    private static void collect(List<Item> items, List<Item> into) {
        for (Item item : items) {
            if (item.members.isEmpty()) {
                into.add(item);
            } else {
                collect(item.members, into);
            }
        }
    }

    Optional<Item> named(String name) {
        return tables().stream().filter(item -> item.isNamed(name)).findFirst();
    }

    List<TableReference> referencesExcept(Item written) {
        return tables().stream()
                .filter(item -> !item.is(written))
                .map(Item::reference)
                .toList();
    }

    List<TableReference> references() {
        return tables().stream().map(Item::reference).toList();
    }

    /** Returns the join conditions that every written row satisfies, if {@code written} is the table being written. */
    List<Tokens> conditionsFor(Item written) {
        List<Tokens> conditions = new ArrayList<>();
        addConditions(items, Optional.of(written), conditions);
        return conditions;
    }

    /**
     * Returns the join conditions that every joined row satisfies. This is for a statement whose target is not part of
     * the FROM clause, such as PostgreSQL's {@code UPDATE t SET … FROM a JOIN b ON …}.
     */
    List<Tokens> conditions() {
        List<Tokens> conditions = new ArrayList<>();
        addConditions(items, Optional.empty(), conditions);
        return conditions;
    }

    /**
     * Adds the join conditions that every written row satisfies. The condition of an inner join counts unless a later
     * RIGHT or FULL join adds rows that bypass it. The condition of an outer join counts only if the written table is
     * on the optional side, as in {@code a LEFT JOIN written ON …}, because only the rows of that table that match are
     * written.
     */
    private static void addConditions(List<Item> items, Optional<Item> written, List<Tokens> into) {
        int target = -1;
        for (int i = 0; i < items.size() && written.isPresent(); i++) {
            if (contains(items.get(i), written.get())) {
                target = i;
            }
        }
        boolean[] nullable = nullable(items, target);
        for (int j = 0; j < items.size(); j++) {
            Item item = items.get(j);
            boolean sameChain = target >= 0 && items.get(target).chain == item.chain;
            boolean holds = switch (item.join()) {
                case NONE, FULL -> false;
                case INNER -> !nullable[j];
                case LEFT -> sameChain && target == j;
                case RIGHT -> sameChain && target < j;
            };
            if (holds) {
                into.addAll(item.conditions);
            }
        }
        if (target >= 0 && !items.get(target).members.isEmpty()) {
            addConditions(items.get(target).members, written, into);
        }
    }

    /**
     * Returns for each item whether a later RIGHT or FULL join in its chain can make its columns NULL. Joins that
     * follow the written table in its chain are ignored, because the rows that they add contain no row of that table.
     */
    private static boolean[] nullable(List<Item> items, int target) {
        boolean[] nullable = new boolean[items.size()];
        for (int j = items.size() - 2; j >= 0; j--) {
            Item next = items.get(j + 1);
            int chain = items.get(j).chain;
            boolean counts = target < 0 || items.get(target).chain != chain || j + 1 <= target;
            boolean preservesRight = counts && (next.join() == Join.Type.RIGHT || next.join() == Join.Type.FULL);
            nullable[j] = next.chain == chain && (preservesRight || nullable[j + 1]);
        }
        return nullable;
    }

    private static boolean contains(Item item, Item written) {
        return item.is(written) || item.members.stream().anyMatch(member -> contains(member, written));
    }
}
