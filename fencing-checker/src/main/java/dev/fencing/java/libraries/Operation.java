package dev.fencing.java.libraries;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a method of a library does with SQL. Arguments are counted from 0. */
public sealed interface Operation {

    /** Whether a write can start here. Code without such a call, SQL or a claim is not evaluated. */
    default boolean isSink() {
        return this instanceof Runs
                || this instanceof RunsFiles
                || this instanceof RunsPart
                || this instanceof Prepares
                || this instanceof PreparesNamed
                || this instanceof ReturnsOutcome
                || this instanceof Fences
                || this instanceof BeginsExecution
                || this instanceof ChecksClaim
                || this instanceof Builds
                || this instanceof CreatesWrapper
                || this instanceof BeginsClauses
                || this instanceof AddsClause
                || this instanceof WritesTable
                || this instanceof WritesEntity
                || this instanceof WritesOwn
                || this instanceof WritesRow
                || this instanceof WritesTypeArgument
                || this instanceof MayWrite
                || this instanceof ReturnsWriter;
    }

    /** Whether the statement goes to the database here, rather than being kept for later. */
    default boolean executes() {
        return this instanceof Runs
                || this instanceof RunsPart
                || this instanceof Prepares
                || this instanceof PreparesNamed
                || this instanceof Executes
                || this instanceof WritesEntity
                || this instanceof WritesOwn
                || this instanceof WritesRow;
    }

    /** Executes a SQL argument. {@code overloaded} is set if overloads take other types in its place. */
    record Runs(int text, Values values, Outcome outcome, boolean overloaded, Language language) implements Operation {
        Runs(int text, Values values, Outcome outcome, boolean overloaded) {
            this(text, values, outcome, overloaded, Language.SQL);
        }

        Runs(int text, Values values, Outcome outcome) {
            this(text, values, outcome, false);
        }
    }

    /** Executes each of several arguments, if all of them are strings. */
    record RunsEach() implements Operation {}

    /** Executes the script files in the arguments from {@code from} up to, but excluding, {@code to}. */
    record RunsFiles(int from, int to) implements Operation {}

    /** Returns the resource that its first argument names or wraps. */
    record Opens(boolean byName) implements Operation {}

    /** Passes an instance of this type to its callback. Several are listed in parameter order. */
    record Passes(String type) implements Operation {}

    /** Prepares a SQL argument for later execution, and binds {@code values} at once. */
    record Prepares(int text, Language language, Values values) implements Operation {
        Prepares(int text, Language language) {
            this(text, language, new Values.None());
        }

        Prepares(int text, Values values) {
            this(text, Language.SQL, values);
        }

        Prepares(int text) {
            this(text, Language.SQL);
        }
    }

    /** Prepares the named query whose name is its first argument. */
    record PreparesNamed() implements Operation {}

    /** Returns an outcome that shows whether the claim was lost. */
    record ReturnsOutcome() implements Operation {}

    /** Writes a fenced table with the claim's epoch. */
    record Fences() implements Operation {}

    /** Runs a whole execution, so a lost claim does not concern its caller. */
    record BeginsExecution() implements Operation {}

    /** Takes the lease that its first argument names. */
    record TakesLease() implements Operation {}

    /** Throws if the claim was lost. */
    record ChecksClaim() implements Operation {}

    /** Returns whether the execution has been cancelled. */
    record ReportsCancellation() implements Operation {}

    /** Reads from another service. */
    record Fetches() implements Operation {}

    /** Binds values to a prepared statement and returns the statement. */
    record Binds(Values values) implements Operation {}

    /** Adds rows to a batch: one from a list, a map or a callback, or {@code several} from parameter objects. */
    record BindsRows(boolean several) implements Operation {}

    /** Executes a prepared statement, and may also bind values. */
    record Executes(Outcome outcome, Values values) implements Operation {
        Executes(Outcome outcome) {
            this(outcome, new Values.None());
        }
    }

    /** Returns its arguments as a list of positional values. */
    record Lists() implements Operation {}

    /** Wraps the bind values in its argument. */
    record WrapsValues() implements Operation {}

    /** Adds the current statement to a batch. A builder then starts a new one. */
    record Batches() implements Operation {}

    /** Fetches the result of an executed statement. */
    record FetchesResult() implements Operation {}

    /** Writes the table that an argument names, with generated SQL. {@code verb} names the statement in messages. */
    record WritesTable(int table, Optional<String> verb) implements Operation {
        WritesTable(int table) {
            this(table, Optional.empty());
        }

        WritesTable(int table, String verb) {
            this(table, Optional.of(verb));
        }
    }

    /** Returns a query that the library generates, and that writes nothing. */
    record ReturnsQuery() implements Operation {}

    /** Returns the name in an argument, perhaps quoted, qualified or in another case. */
    record ReturnsName(int name) implements Operation {}

    /** Starts a builder for a table or entity. Later arguments are the columns of an insert. */
    record Builds(Verb verb, int table) implements Operation {
        Builds(Verb verb) {
            this(verb, 0);
        }
    }

    /** Adds an assignment: the column, then the value. */
    record Assigns() implements Operation {}

    /** Adds columns to an insert. */
    record AddsColumns() implements Operation {}

    /** Adds a row of values to an insert. */
    record AddsValues() implements Operation {}

    /** Starts another row of an insert. */
    record BeginsRow() implements Operation {}

    /** Adds conditions with {@code AND} or {@code OR}. An empty joiner replaces the earlier ones. */
    record Restricts(String joiner) implements Operation {}

    /** Adds, with {@code AND}, a condition that proves nothing. */
    record Narrows() implements Operation {}

    /**
     * Creates a condition wrapper. If {@code own} is set, its receiver or argument determines the table, and the
     * wrapper can execute itself.
     */
    record CreatesWrapper(boolean own) implements Operation {}

    /** Starts a builder that takes clauses as strings, in any order. */
    record BeginsClauses() implements Operation {}

    /** Adds its arguments to a clause. */
    record AddsClause(Clause clause) implements Operation {}

    /** Ends a group of conditions, and joins it to the next with {@code AND} or {@code OR}. */
    record EndsGroup(String joiner) implements Operation {}

    /** Renders the statement as a string. */
    record Renders() implements Operation {}

    /** Changes neither the columns nor the rows that are written. */
    record NoEffect() implements Operation {}

    /** Joins another table. Without an argument, it returns the target table. */
    record Joins() implements Operation {}

    /** Selects whether an insert updates or ignores a conflicting row. */
    record OnExisting(boolean updates) implements Operation {}

    /** Compares its operands: the receiver if it is a fragment, then the arguments. */
    record Compares(String operator) implements Operation {

        /** How many operands it takes. */
        public int operands() {
            return operator.startsWith("IS ") ? 1 : 2;
        }
    }

    /** Adds or subtracts its first two operands: the receiver if it is a fragment, then the arguments. */
    record Calculates(String operator) implements Operation {}

    /** Tests its first operand against a list of values or a query, with {@code IN} or {@code NOT IN}. */
    record TestsMembership(String operator) implements Operation {}

    /** Joins its operands with {@code AND} or {@code OR}: the receiver if it is a fragment, then the arguments. */
    record Combines(String joiner) implements Operation {}

    /** Returns a fragment of plain SQL, with the remaining arguments as its parameters. */
    record Writes() implements Operation {}

    /** Returns a constant fragment. */
    record ConstantFragment(String text) implements Operation {}

    /** Negates a condition. */
    record Negates() implements Operation {}

    /** Returns the named table or column, after {@code prefix}. */
    record Names(String prefix) implements Operation {}

    /** Returns its argument as a bind value. */
    record Same() implements Operation {}

    /** Returns this type, which matters when the library is not on the class path. */
    record Returns(String type, List<String> arguments) implements Operation {

        public Returns(String type) {
            this(type, List.of());
        }
    }

    /** Returns a record of the table that is its argument or that its receiver queries. */
    record ReturnsRecord() implements Operation {}

    /** Returns the records of the table that is its argument. */
    record ReturnsRecords() implements Operation {}

    /** Writes an entity argument with generated SQL. */
    record WritesEntity(int entity) implements Operation {}

    /** Writes the table of its receiver, a repository or record, with generated SQL. */
    record WritesOwn() implements Operation {}

    /**
     * May write any table, entity or record among its arguments. This is assumed of the methods that are not listed.
     */
    record MayWrite() implements Operation {}

    /** Returns an object that writes the receiver's table, unless its chain of calls ends in one of {@code readers}. */
    record ReturnsWriter(Set<String> readers) implements Operation {}

    /** Returns the SQL of its first argument or, without arguments, of its receiver. */
    record ReturnsSql() implements Operation {}

    /** Creates a writer for the entity that is its type argument. */
    record WritesTypeArgument() implements Operation {}

    /** Updates or deletes the receiver's rows, selected by a partial query as first argument or a wrapper as last. */
    record RunsPart(Verb verb) implements Operation {}

    /** Has an effect outside the database, unless the argument {@code method} names a reading HTTP method. */
    record Sends(Optional<Integer> method) implements Operation {
        Sends() {
            this(Optional.empty());
        }

        Sends(int method) {
            this(Optional.of(method));
        }
    }

    /** Writes the current row of a result set. */
    record WritesRow() implements Operation {}

    /** Only logs or displays its arguments. */
    record Logs() implements Operation {}

    /** Takes strings and never executes them. */
    record IgnoresSql() implements Operation {}

    /** How values are passed. */
    sealed interface Values {

        /** There are none, or they cannot be followed. */
        record None() implements Values {}

        /** By position, from an argument on. An array or list contributes its elements. */
        record InOrder(int from) implements Values {}

        /** By name, in a map or a parameter source. */
        record ByName(int map) implements Values {}

        /** A name or a position counted from 1, then one value. */
        record One() implements Values {}

        /** A name or a position counted from 0, then one value. */
        record OneFromZero() implements Values {}
    }

    /** The kind of a built statement. */
    enum Verb {
        UPDATE,
        DELETE,
        INSERT
    }

    /** A clause of the SQL builder. */
    enum Clause {
        UPDATE("UPDATE "),
        DELETE("DELETE FROM "),
        INSERT("INSERT INTO "),
        SELECT("SELECT "),
        FROM(", "),
        JOIN(" JOIN "),
        INNER_JOIN(" INNER JOIN "),
        OUTER_JOIN(" OUTER JOIN "),
        LEFT_OUTER_JOIN(" LEFT OUTER JOIN "),
        RIGHT_OUTER_JOIN(" RIGHT OUTER JOIN "),
        SET(", "),
        WHERE(" AND "),
        /** Columns of an insert and their values, as two arguments. */
        VALUES(", "),
        COLUMNS(", "),
        ROW(", ");

        private final String word;

        Clause(String word) {
            this.word = word;
        }

        /** Returns the keyword before the clause, or the separator of its parts. */
        public String word() {
            return word;
        }

        /** Whether it adds another table to those before. */
        public boolean isJoin() {
            return word.endsWith("JOIN ");
        }
    }

    /** The query language of a string. */
    enum Language {
        /** SQL: it names tables and columns. */
        SQL,
        /** SQL as MyBatis takes it: in a {@code <script>}, parts of it may be left out. */
        MAPPER,
        /** JPQL or HQL: it names entities and their attributes. */
        ENTITIES,
        /** Any of these. */
        UNKNOWN
    }

    /** The result of an execution. */
    enum Outcome {
        /** The number of rows, or whether there were any. */
        COUNT,
        /** The rows that the statement returns. */
        ROWS,
        /** Whether there are rows; the number must be asked for. */
        FLAG,
        /** Nothing yet: it waits for the batch to be run. */
        LATER,
        /** Nothing. */
        NOTHING
    }
}
