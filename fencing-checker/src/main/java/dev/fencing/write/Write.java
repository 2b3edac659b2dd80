package dev.fencing.write;

import dev.fencing.sql.Limit;
import dev.fencing.sql.Tokens;
import java.util.List;
import java.util.Optional;

/**
 * One write to one table, found in a statement or in SQL nested in it.
 *
 * <p>A statement that writes several tables, such as a multi-table UPDATE, yields one write per table. All tokens of a
 * write belong to the text of {@link #at()}, which may be a routine body or a dynamic SQL string.
 */
public sealed interface Write {

    /** Returns the tokens of the writing statement, starting at its verb. Findings are reported at the first token. */
    Tokens at();

    WriteScope writeScope();

    /** A write with a target table. */
    sealed interface ToTable extends Write {
        Target target();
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
            implements ToTable {}

    /** Any form of DELETE. */
    record Delete(Tokens at, WriteScope writeScope, Target target, Condition condition, List<TableReference> others)
            implements ToTable {}

    /**
     * An INSERT, including its action on an existing row.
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
     * @param copy the equivalent INSERT if the statement also creates the table; if that table later replaces a fenced
     *     one, it shows whether the rows kept their epochs
     */
    public record NeverFenced(Tokens at, WriteScope writeScope, Target target, String kind, Optional<Insert> copy)
            implements ToTable {

        /** Creates a write to an existing table. */
        public NeverFenced(Tokens at, WriteScope writeScope, Target target, String kind) {
            this(at, writeScope, target, kind, Optional.empty());
        }
    }

    /**
     * A write to a named table whose statement cannot be parsed.
     *
     * @param why the reason, which completes "cannot be read: …"
     */
    record Unreadable(Tokens at, WriteScope writeScope, Target target, String why) implements ToTable {}

    /** Dynamic SQL whose text is unknown, such as {@code EXECUTE p_sql}. */
    record UnknownText(Tokens at, WriteScope writeScope) implements Write {}

    /**
     * SQL that was not analysed because it exceeds a limit.
     *
     * @param parts the unread SQL, in groups; a group that many statements share is the same list each time
     * @param executed whether it is executed although not even its first word is known
     */
    public record Unread(Tokens at, WriteScope writeScope, Limit limit, List<List<Tokens>> parts, boolean executed)
            implements Write {

        public Unread {
            parts = List.copyOf(parts);
        }

        /** Creates a write of which all of {@code at} is unread. */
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
         * A source query.
         *
         * @param items the expressions of its select list; empty if it has a star or its branches differ
         * @param from the tables that it reads
         * @param apart whether {@code items} are separate values that replace the select list, as in Oracle's INSERT
         *     ALL
         */
        record Query(Tokens query, List<Tokens> items, List<TableReference> from, boolean apart) implements Source {

            public Query {
                items = List.copyOf(items);
                from = List.copyOf(from);
            }

            /** Creates a source whose select list is inserted directly. */
            public Query(Tokens query, List<Tokens> items, List<TableReference> from) {
                this(query, items, from, false);
            }
        }
    }

    /**
     * MySQL's alias for the incoming row: {@code VALUES (…) AS new (s, q)}.
     *
     * @param name in lower case
     * @param renamed the aliases of the inserted columns, in order and in lower case; empty if there are none
     */
    record RowAlias(String name, List<String> renamed) {

        public RowAlias {
            renamed = List.copyOf(renamed);
        }

        /** Returns the names of the inserted columns under this alias. */
        public List<String> columns(List<String> inserted) {
            return renamed.isEmpty() ? inserted : renamed;
        }

        /** Returns the name of one inserted column under this alias. */
        public String nameOf(String column, List<String> inserted) {
            int index = inserted.indexOf(column);
            return index < 0 || index >= renamed.size() ? column : renamed.get(index);
        }
    }

    /** The action of an INSERT when the row already exists. */
    sealed interface OnExisting {

        /** The insert fails with a duplicate key. */
        record Fails() implements OnExisting {}

        /** The existing row is left unchanged: {@code ON CONFLICT DO NOTHING} or {@code INSERT IGNORE}. */
        record Keeps() implements OnExisting {}

        /**
         * {@code ON CONFLICT … DO UPDATE SET … WHERE …}
         *
         * @param incoming the name of the incoming row, in lower case ({@code excluded})
         */
        record Updates(String incoming, List<Assignment> assignments, Condition condition) implements OnExisting {}

        /**
         * {@code ON DUPLICATE KEY UPDATE}, which has no condition and assigns from left to right.
         *
         * @param incoming the alias of the incoming row, if any; {@code VALUES(column)} also refers to that row
         */
        record Assigns(Optional<RowAlias> incoming, List<Assignment> assignments) implements OnExisting {}
    }

    /** A branch of a MERGE that writes. */
    sealed interface Branch {

        /** {@code WHEN MATCHED [AND …] THEN UPDATE SET … [WHERE …]}. The condition combines the AND and WHERE parts. */
        record Updates(Condition condition, List<Assignment> assignments) implements Branch {}

        /**
         * {@code WHEN MATCHED [AND …] THEN DELETE}, {@code WHEN NOT MATCHED BY SOURCE … DELETE}, Oracle's DELETE WHERE.
         */
        record Deletes(Condition condition) implements Branch {}

        /** {@code WHEN NOT MATCHED … THEN INSERT}. */
        record Inserts(Optional<List<String>> columns, List<Tokens> values) implements Branch {}
    }
}
