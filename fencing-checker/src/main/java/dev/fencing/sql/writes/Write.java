package dev.fencing.sql.writes;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import java.util.List;
import java.util.Optional;

/**
 * One write to one table, found in a statement or in SQL nested in it.
 *
 * <p>A statement that writes several tables, such as a multi-table UPDATE, yields one write per table. All tokens of a
 * write belong to the text of {@link #at()}, which may be a routine body or a dynamic SQL string.
 */
public sealed interface Write {

    /**
     * Returns the tokens of the writing statement, starting at its verb, such as UPDATE. Findings are reported at the
     * first token.
     */
    Tokens at();

    /** Whether only another possible dialect reads the write in this way. */
    default boolean dependsOnDialect() {
        return this instanceof Unreadable unreadable && unreadable.why() == SyntaxFault.DEPENDS_ON_DIALECT;
    }

    WriteScope writeScope();

    /** A write whose table is named in the statement, fully or in part. */
    sealed interface ToTable extends Write {
        Target target();
    }

    /** A write that selects its rows by a condition. */
    sealed interface UpdateOrDelete extends ToTable {

        Condition condition();

        List<TableReference> others();
    }

    /**
     * Any form of UPDATE.
     *
     * @param others the tables that the statement joins
     */
    record Update(
            Tokens at,
            WriteScope writeScope,
            Target target,
            List<Assignment> assignments,
            Condition condition,
            List<TableReference> others)
            implements UpdateOrDelete {}

    /** Any form of DELETE. */
    record Delete(Tokens at, WriteScope writeScope, Target target, Condition condition, List<TableReference> others)
            implements UpdateOrDelete {}

    /**
     * An INSERT, including what it does if the row already exists, such as {@code ON CONFLICT DO UPDATE}.
     *
     * @param columns the column list in lower case; empty if there is none
     */
    record Insert(
            Tokens at,
            WriteScope writeScope,
            Target target,
            Optional<List<String>> columns,
            Source source,
            OnExisting onExisting)
            implements ToTable {}

    /**
     * A MERGE with WHEN branches.
     *
     * @param source the table or query after USING
     * @param on the join condition
     */
    record Merge(
            Tokens at, WriteScope writeScope, Target target, TableReference source, Tokens on, List<Branch> branches)
            implements ToTable {}

    /**
     * A write that cannot have an epoch predicate: TRUNCATE, REPLACE, COPY … FROM, LOAD DATA, BULK INSERT, SELECT …
     * INTO, WHERE CURRENT OF or H2's MERGE … KEY.
     *
     * @param kind the statement kind as shown in messages
     * @param copy for a statement that creates and fills a table, such as {@code CREATE TABLE … AS SELECT}, the
     *     equivalent INSERT. If the new table is later renamed to replace a fenced table, this INSERT shows whether the
     *     rows kept their epochs.
     */
    public record NeverFenced(Tokens at, WriteScope writeScope, Target target, String kind, Optional<Insert> copy)
            implements ToTable {

        /** Creates a write to an existing table. */
        public NeverFenced(Tokens at, WriteScope writeScope, Target target, String kind) {
            this(at, writeScope, target, kind, Optional.empty());
        }
    }

    /** A write to a named table whose statement cannot be parsed. */
    record Unreadable(Tokens at, WriteScope writeScope, Target target, SyntaxFault why) implements ToTable {

        public boolean isIncomplete() {
            return why == SyntaxFault.INCOMPLETE;
        }
    }

    /** Dynamic SQL whose text is unknown, such as {@code EXECUTE p_sql}. */
    record UnknownText(Tokens at, WriteScope writeScope) implements Write {}

    /**
     * SQL that was not analysed because it exceeds a limit.
     *
     * @param parts the SQL that was skipped, in groups. Statements that skip the same group share one list object, so
     *     that a check needs to search it only once.
     * @param executed whether the statement executes dynamic SQL of which not even the first word is known, so that it
     *     may be any write
     */
    public record Unread(Tokens at, WriteScope writeScope, Limit limit, List<List<Tokens>> parts, boolean executed)
            implements Write {

        public Unread {
            parts = List.copyOf(parts);
        }

        /** Creates a write for which the whole statement {@code at} was skipped. */
        public Unread(Tokens at, WriteScope writeScope, Limit limit) {
            this(at, writeScope, limit, List.of(List.of(at)), false);
        }
    }

    /** The source of the rows of an INSERT. */
    sealed interface Source {

        /**
         * Rows given as expressions: a VALUES list, MySQL's SET, DEFAULT VALUES (no rows), or a SELECT without FROM.
         *
         * @param query the SELECT, if the rows come from one
         */
        record Values(List<List<Tokens>> rows, Optional<Tokens> query) implements Source {

            public Values(List<List<Tokens>> rows) {
                this(rows, Optional.empty());
            }
        }

        /**
         * Rows that come from a query, as in {@code INSERT INTO t SELECT … FROM s}.
         *
         * @param items the expressions of its select list; empty if the list contains {@code *}, or differs between the
         *     branches of a UNION
         * @param from the tables that it reads
         * @param itemsOutside whether {@code items} come from a VALUES list outside the query, as in Oracle's
         *     {@code INSERT ALL INTO t VALUES (…) SELECT …}
         */
        record Query(Tokens query, List<Tokens> items, List<TableReference> from, boolean itemsOutside)
                implements Source {

            public Query {
                items = List.copyOf(items);
                from = List.copyOf(from);
            }

            /**
             * Creates the source of an ordinary {@code INSERT … SELECT}, where {@code items} is the query's select
             * list.
             */
            public Query(Tokens query, List<Tokens> items, List<TableReference> from) {
                this(query, items, from, false);
            }
        }
    }

    /**
     * MySQL's alias for the row that an upsert tries to insert: {@code VALUES (…) AS new (s, q)}.
     *
     * @param name the alias ({@code new}), in lower case
     * @param renamed the new names of the inserted columns ({@code s} and {@code q}), in order and in lower case; empty
     *     if there are none
     */
    record RowAlias(String name, List<String> renamed) {

        public RowAlias {
            renamed = List.copyOf(renamed);
        }

        /** Returns the alias's column names, or the INSERT's own column names if the alias has no column list. */
        public List<String> columns(List<String> inserted) {
            return renamed.isEmpty() ? inserted : renamed;
        }

        /** Returns the name that the alias's column list gives to an inserted column, or else the column's own name. */
        public String nameOf(String column, List<String> inserted) {
            int index = inserted.indexOf(column);
            return index < 0 || index >= renamed.size() ? column : renamed.get(index);
        }
    }

    /** The action of an INSERT when the row already exists. */
    sealed interface OnExisting {

        /** An action that assigns columns of the existing row. */
        sealed interface Upsert extends OnExisting {
            List<Assignment> assignments();
        }

        /** The insert fails with a duplicate key. */
        record Fails() implements OnExisting {}

        /** The existing row is left unchanged: {@code ON CONFLICT DO NOTHING} or {@code INSERT IGNORE}. */
        record Keeps() implements OnExisting {}

        /**
         * {@code ON CONFLICT … DO UPDATE SET … WHERE …}
         *
         * @param incoming the name for the row that could not be inserted, in lower case: {@code excluded}
         */
        record Updates(String incoming, List<Assignment> assignments, Condition condition) implements Upsert {}

        /**
         * MySQL's {@code ON DUPLICATE KEY UPDATE}. It has no WHERE clause, and each assignment sees the values that the
         * earlier ones stored.
         *
         * @param incoming the alias of the row that could not be inserted, if any; {@code VALUES(column)} also refers
         *     to that row
         */
        record Assigns(Optional<RowAlias> incoming, List<Assignment> assignments) implements Upsert {}
    }

    /** A branch of a MERGE that writes. */
    sealed interface Branch {

        /** {@code WHEN MATCHED [AND …] THEN UPDATE SET … [WHERE …]}. The condition combines the AND and WHERE parts. */
        record Updates(Condition condition, List<Assignment> assignments) implements Branch {}

        /**
         * A branch that deletes: {@code WHEN MATCHED [AND …] THEN DELETE}, {@code WHEN NOT MATCHED BY SOURCE THEN
         * DELETE}, or the {@code DELETE WHERE} that Oracle allows after an update.
         */
        record Deletes(Condition condition) implements Branch {}

        /** {@code WHEN NOT MATCHED … THEN INSERT}. */
        record Inserts(Optional<List<String>> columns, List<Tokens> values) implements Branch {}
    }
}
