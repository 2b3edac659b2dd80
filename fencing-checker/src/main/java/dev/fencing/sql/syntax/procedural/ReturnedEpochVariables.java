package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.clauses.ReturningClause;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the variables that receive the new value of a counter, which is a column that an UPDATE increments by 1.
 * Examples are {@code UPDATE jobs SET epoch = epoch + 1 … RETURNING epoch INTO v_epoch}, SQL Server's {@code SET @epoch
 * = epoch = epoch + 1} and MySQL's {@code SET v_epoch = LAST_INSERT_ID()}. If the UPDATE is a claim, the variable holds
 * the caller's epoch.
 */
final class ReturnedEpochVariables {

    private final TokenCursor code;
    /** Maps each variable that holds a counter's new value to the name of the counter's table. */
    private final Map<String, String> tables = new HashMap<>();

    /** The column that the current UPDATE increments by 1, if any. */
    private Optional<Counter> incremented = Optional.empty();

    /**
     * The column whose new value MySQL's {@code LAST_INSERT_ID()} would return, after an assignment such as
     * {@code epoch = LAST_INSERT_ID(epoch + 1)}.
     */
    private Optional<Counter> lastInsertId = Optional.empty();

    private int returning = -1;

    private ReturnedEpochVariables(TokenCursor code) {
        this.code = code;
    }

    /** A column that is incremented by the UPDATE whose keyword is at index {@code verb}. */
    private record Counter(int verb, String table, String column, boolean setsLastInsertId) {}

    /**
     * Maps each variable that receives a counter's new value to the unqualified name of the counter's table. A variable
     * that holds a whole row is listed with the counter's column, as in {@code job.epoch}.
     */
    static Map<String, String> in(TokenCursor code) {
        ReturnedEpochVariables counters = new ReturnedEpochVariables(code);
        for (int i = 0; i < code.size(); i++) {
            counters.accept(i);
        }
        return counters.tables;
    }

    private void accept(int i) {
        if (code.is(i, "UPDATE") && !code.is(i - 1, "FOR") && !code.is(i - 1, "KEY") && !code.is(i - 1, "DUPLICATE")) {
            incremented = counter(i);
            lastInsertId = incremented.filter(Counter::setsLastInsertId).or(() -> lastInsertId);
            returning = -1;
        } else if (code.is(i, ";")) {
            incremented = Optional.empty();
            returning = -1;
        } else if (code.is(i, "INSERT") && !code.is(i + 1, "(")) {
            // An INSERT may change the value of LAST_INSERT_ID().
            lastInsertId = Optional.empty();
        } else if (code.is(i, "RETURNING")) {
            returning = i;
        } else if (code.is(i, "INTO") && returning > 0) {
            incremented.ifPresent(counter -> recordTargets(counter, i));
            // An UPDATE has one RETURNING clause. Ignoring further ones keeps the scan linear on malformed SQL.
            incremented = Optional.empty();
        } else if (code.is(i, "LAST_INSERT_ID") && code.is(i + 1, "(") && code.is(i + 2, ")") && i > 1) {
            boolean assigns = code.is(i - 1, "=") || code.is(i - 1, ":=");
            if (assigns) {
                lastInsertId.ifPresent(counter -> tables.put(code.nameOf(i - 2), counter.table()));
            }
        }
    }

    /** Returns the column that an UPDATE increments by 1, if any. {@code verb} is the index of the keyword UPDATE. */
    private Optional<Counter> counter(int verb) {
        int set = verb + 1;
        Optional<String> table = Optional.empty();
        while (set < code.size() && !code.is(set, "SET") && !ends(set)) {
            boolean named = code.get(set).isName() && !code.is(set, "ONLY") && !code.is(set, "TOP");
            if (named && (table.isEmpty() || code.is(set - 1, "."))) {
                table = Optional.of(code.nameOf(set));
            }
            set++;
        }
        for (int i = set + 1; i < code.size() && table.isPresent(); i = code.next(i)) {
            if (ends(i) || code.isAny(i, "WHERE", "FROM", ")")) {
                break;
            }
            if (code.get(i).isName() && code.is(i + 1, "=") && isIncremented(i)) {
                if (code.is(i - 1, "=") && code.get(i - 2).kind() == TokenKind.PARAMETER) {
                    tables.put(code.nameOf(i - 2), table.get());
                }
                return Optional.of(new Counter(verb, table.get(), code.nameOf(i), code.is(i + 2, "LAST_INSERT_ID")));
            }
        }
        return Optional.empty();
    }

    /** Returns whether the statement certainly ends at {@code i}. Stopping at the next UPDATE keeps the scan linear. */
    private boolean ends(int i) {
        return code.is(i, ";") || code.is(i, "UPDATE");
    }

    /**
     * Returns whether the assignment that starts at token {@code i} adds 1 to its column, as {@code epoch = epoch + 1}
     * does.
     */
    private boolean isIncremented(int i) {
        int value = code.is(i + 2, "LAST_INSERT_ID") && code.is(i + 3, "(") ? i + 4 : i + 2;
        int old = code.is(value + 1, ".") ? value + 2 : value;
        return old + 2 < code.size()
                && code.nameOf(old).equals(code.nameOf(i))
                && code.is(old + 1, "+")
                && code.get(old + 2).value().equals("1");
    }

    /**
     * Records the variable that receives the counter in {@code RETURNING id, epoch INTO v_id, v_epoch} or
     * {@code RETURNING * INTO job}.
     */
    private void recordTargets(Counter counter, int into) {
        ReturningClause clause = ReturningClause.at(code, counter.verb(), returning, into);
        List<SelectItem> items = clause.items();
        List<String> targets = new ArrayList<>();
        int target = code.is(into + 1, "STRICT") ? into + 2 : into + 1;
        while (target < code.size() && code.get(target).isName()) {
            targets.add(code.nameOf(target));
            target += code.is(target + 1, ",") ? 2 : code.size();
        }
        boolean intoRow =
                targets.size() == 1 && (items.size() > 1 || items.stream().anyMatch(SelectItem::isStar));
        // If two fields of a row have the same name, the name refers to the first.
        Set<String> fields = new HashSet<>();
        for (int i = 0; i < items.size(); i++) {
            SelectItem item = items.get(i);
            boolean isCounter =
                    clause.isOfNewRow(item) && (item.isStar() || item.column().equals(Optional.of(counter.column())));
            String field = item.isStar() ? counter.column() : item.name().orElse("");
            if (fields.add(field) && isCounter && intoRow) {
                tables.put(targets.get(0) + "." + field, counter.table());
            } else if (isCounter && !intoRow && !item.isStar() && i < targets.size()) {
                tables.put(targets.get(i), counter.table());
            }
        }
        returning = -1;
    }
}
