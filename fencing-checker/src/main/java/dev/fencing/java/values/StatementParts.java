package dev.fencing.java.values;

import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value.Fragment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the steps of a query builder as SQL. */
public final class StatementParts {

    private final Span at;
    private final Verb verb;
    private final Fragment table;
    private final List<Fragment> assignments = new ArrayList<>();
    private final BuiltRows rows;
    private final List<Fragment> joined = new ArrayList<>();
    private final List<Fragment> operands = new ArrayList<>();
    private Optional<Fragment> condition = Optional.empty();
    private boolean narrowed;
    private boolean open;
    private boolean loose;
    private Fragment suffix = Fragment.NONE;
    private Optional<Boolean> updatesExisting = Optional.empty();

    StatementParts(Span at, Verb verb, Fragment table) {
        this.at = at;
        this.verb = verb;
        this.table = table;
        this.rows = new BuiltRows(at);
    }

    /** Assigns a column. The value is unknown unless it is {@code sure}. */
    void assign(Fragment column, Fragment value, boolean sure) {
        Fragment stored = sure ? value : Fragment.unknown(at);
        if (verb == Verb.INSERT && updatesExisting.isEmpty()) {
            rows.set(column.unqualified(), stored);
        } else {
            assignments.add(column.unqualified().then(" = ", at).then(stored));
        }
    }

    /** Adds an assignment that is whole. */
    void assign(Fragment assignment) {
        assignments.add(assignment);
    }

    /** Assigns unknown columns. */
    public void leaveOpen() {
        assign(Fragment.unknown(at), Fragment.unknown(at), true);
        open = true;
    }

    public void columns(List<Fragment> more) {
        more.forEach(each -> rows.column(each.unqualified()));
    }

    public void row(List<Fragment> values) {
        rows.add(values);
    }

    /** Starts another row. */
    public void nextRow() {
        rows.next();
    }

    /** Adds conditions. One that is not {@code sure} can widen the selection but never narrows it. */
    void restrict(List<Fragment> more, List<Fragment> read, String joiner, boolean sure) {
        operands.addAll(read);
        loose |= more.stream().anyMatch(Fragment::loose);
        if (joiner.isEmpty()) {
            condition = sure ? Optional.empty() : Optional.of(Fragment.unknown(at));
        }
        if (joiner.equals("OR") && condition.isEmpty() && (narrowed || !sure)) {
            condition = Optional.of(Fragment.unknown(at));
        }
        if (sure || joiner.equals("OR")) {
            String between = " " + (joiner.isEmpty() ? "AND" : joiner) + " ";
            for (Fragment each : more) {
                condition = Optional.of(condition
                        .map(before -> before.enclosed(at).then(between, at).then(each.enclosed(at)))
                        .orElse(each));
            }
        } else {
            narrowed = true;
        }
    }

    /** Adds a condition that proves nothing, but still counts as an operand of a later {@code OR}. */
    public void narrow() {
        narrowed = true;
        operands.add(Fragment.unknown(at));
    }

    /** Accounts for an unknown operation, which may select any rows. */
    public void widen() {
        List<Fragment> unknown = List.of(Fragment.unknown(at));
        restrict(unknown, unknown, "OR", true);
    }

    /** The same for a library that does not enclose the earlier conditions, so that later ones prove nothing either. */
    public void loosen() {
        loose = true;
    }

    /** Appends text to the condition. */
    void endWith(Fragment text) {
        suffix = text;
    }

    public void join(Fragment other) {
        joined.add(other);
    }

    public void onExisting(boolean updates) {
        updatesExisting = Optional.of(updates);
    }

    Fragment operands() {
        return loose ? Fragment.unknown(at) : Fragment.listed(operands, at);
    }

    boolean isOpen() {
        return open;
    }

    /** Renders the statement with its bindings. */
    Fragment whole() {
        return switch (verb) {
            case UPDATE ->
                Fragment.of("UPDATE ", at)
                        .then(table)
                        .then(" SET ", at)
                        .then(set())
                        .then(from(" FROM "))
                        .then(where());
            case DELETE ->
                Fragment.of("DELETE FROM ", at)
                        .then(table)
                        .then(from(" USING "))
                        .then(where());
            case INSERT ->
                Fragment.of("INSERT INTO ", at).then(table).then(rows.text()).then(existing());
        };
    }

    private Fragment set() {
        return assignments.isEmpty() ? Fragment.unknown(at) : Fragment.listed(assignments, at);
    }

    private Fragment from(String word) {
        return joined.isEmpty() ? Fragment.NONE : Fragment.of(word, at).then(Fragment.listed(joined, at));
    }

    private Fragment where() {
        return condition
                .map(each -> loose
                        ? each.enclosed(at)
                                .then(" OR ", at)
                                .then(Fragment.unknown(at).enclosed(at))
                        : each)
                .map(each -> Fragment.of(" WHERE ", at).then(each).then(suffix))
                .orElse(Fragment.NONE);
    }

    private Fragment existing() {
        if (updatesExisting.isEmpty()) {
            return Fragment.NONE;
        }
        return updatesExisting.get()
                ? Fragment.of(" ON CONFLICT DO UPDATE SET ", at).then(set()).then(where())
                : Fragment.of(" ON CONFLICT DO NOTHING", at);
    }
}
