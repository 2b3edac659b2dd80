package dev.fencing.sql.writes;

import dev.fencing.sql.syntax.procedural.RoutineVariables;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The context of a write: its enclosing script or routine, and the variables in scope.
 *
 * @param kind the kind of enclosing code
 * @param variables which variables may hold the claim's epoch
 * @param firesOn for a trigger or rule, the table whose change fires it
 * @param routine the name of the enclosing routine, trigger, rule or view, as written
 * @param loops for each earlier {@code FOR r IN SELECT … LOOP}, the rows of the query as a derived table whose alias is
 *     the loop variable {@code r}
 * @param boundElsewhere whether the write is dynamic SQL whose parameters another statement binds, as {@code EXECUTE …
 *     USING} does; a suggested fix then cannot add an epoch parameter
 */
public record WriteScope(
        Kind kind,
        RoutineVariables variables,
        Optional<TableName> firesOn,
        Optional<String> routine,
        List<TableReference> loops,
        boolean boundElsewhere) {

    public WriteScope {
        loops = List.copyOf(loops);
    }

    /** The most entries that {@code loops} keeps. When another is added, the oldest is dropped. */
    private static final int MAX_LOOPS = 8;

    /** Creates a scope without variables. */
    public WriteScope(Kind kind, Optional<TableName> firesOn, Optional<String> routine) {
        this(kind, RoutineVariables.NONE, firesOn, routine, List.of(), false);
    }

    /** The kind of code that contains a write. */
    public enum Kind {
        /** The script itself, or an anonymous block in it ({@code DO}, {@code BEGIN … END;}). */
        SCRIPT,
        /** A function, procedure, package, or prepared statement with parameters of its own. */
        ROUTINE,
        /** A trigger or a trigger function. */
        TRIGGER,
        /** A PostgreSQL rule. */
        RULE
    }

    /** Whether a change to a table runs the write, through a trigger or a rule. */
    public boolean isTriggered() {
        return kind == Kind.TRIGGER || kind == Kind.RULE;
    }

    /** Returns a copy with the given variables. */
    public WriteScope with(RoutineVariables known) {
        return new WriteScope(kind, known, firesOn, routine, loops, boundElsewhere);
    }

    /**
     * Returns a copy with one more loop variable, which is the alias of {@code rows}. It replaces an earlier loop
     * variable of the same name.
     */
    public WriteScope looping(TableReference rows) {
        List<TableReference> all = new ArrayList<>(loops);
        all.removeIf(other -> other.alias().equals(rows.alias()));
        all.add(rows);
        List<TableReference> last = all.subList(Math.max(0, all.size() - MAX_LOOPS), all.size());
        return new WriteScope(kind, variables, firesOn, routine, last, boundElsewhere);
    }

    /** Returns the scope for dynamic SQL that is executed here: a copy with {@code boundElsewhere} set. */
    public WriteScope inExecutedText() {
        return new WriteScope(kind, variables, firesOn, routine, loops, true);
    }

    public static WriteScope script() {
        return new WriteScope(Kind.SCRIPT, Optional.empty(), Optional.empty());
    }
}
