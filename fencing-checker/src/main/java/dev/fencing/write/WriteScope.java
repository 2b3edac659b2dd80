package dev.fencing.write;

import dev.fencing.sql.procedural.Variables;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where in the text a write stands.
 *
 * @param kind what runs it
 * @param variables what the names there hold
 * @param firesOn for a trigger or rule, the table whose change fires it
 * @param routine the name of the routine, trigger, rule or view that holds it, as written
 * @param loops the rows that loops in the code have gone through, each by the name of its variable
 * @param boundElsewhere whether it is text that other code runs and binds: a parameter more would have no value
 */
public record WriteScope(
        Kind kind,
        Variables variables,
        Optional<TableName> firesOn,
        Optional<String> routine,
        List<TableReference> loops,
        boolean boundElsewhere) {

    public WriteScope {
        loops = List.copyOf(loops);
    }

    /** Deeper than anybody puts loops into loops; of more, the last ones count. */
    private static final int MOST_LOOPS = 8;

    /** A place without variables. */
    public WriteScope(Kind kind, Optional<TableName> firesOn, Optional<String> routine) {
        this(kind, Variables.NONE, firesOn, routine, List.of(), false);
    }

    /** What runs a write. */
    public enum Kind {
        /** The script itself, or an anonymous block in it ({@code DO}, {@code BEGIN … END;}). */
        SCRIPT,
        /** A function, procedure, package, or prepared statement with parameters of its own. */
        ROUTINE,
        /** A trigger, or a function that returns one. */
        TRIGGER,
        /** A PostgreSQL rule. */
        RULE
    }

    /** The same place, with what is known of the variables there. */
    public WriteScope with(Variables known) {
        return new WriteScope(kind, known, firesOn, routine, loops, boundElsewhere);
    }

    /** The same place, where a loop goes through rows. */
    public WriteScope looping(TableReference rows) {
        List<TableReference> all = new ArrayList<>(loops);
        all.removeIf(other -> other.alias().equals(rows.alias()));
        all.add(rows);
        List<TableReference> last = all.subList(Math.max(0, all.size() - MOST_LOOPS), all.size());
        return new WriteScope(kind, variables, firesOn, routine, last, boundElsewhere);
    }

    /** The same place, for text that other code runs. */
    public WriteScope inExecutedText() {
        return new WriteScope(kind, variables, firesOn, routine, loops, true);
    }

    public static WriteScope script() {
        return new WriteScope(Kind.SCRIPT, Optional.empty(), Optional.empty());
    }
}
