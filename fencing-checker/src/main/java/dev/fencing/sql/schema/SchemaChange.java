package dev.fencing.sql.schema;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;

/** One change that a statement makes to the schema. Column and constraint names are unquoted and in lower case. */
public sealed interface SchemaChange {

    /**
     * Returns the tokens that make the change: the statement, or one action of an {@code ALTER TABLE}. Findings are
     * reported at the first of them.
     */
    Tokens at();

    /**
     * {@code CREATE TABLE}.
     *
     * @param columns the explicitly listed columns, in order
     * @param copied the tables whose columns are added by {@code LIKE}, {@code INHERITS}, {@code PARTITION OF} or
     *     {@code AS SELECT * FROM}
     * @param columnsKnown whether {@code columns} and {@code copied} cover all columns
     * @param onlyIfMissing whether an existing table is left unchanged ({@code IF NOT EXISTS})
     * @param parents the tables whose queries also return this table's rows, because of {@code INHERITS} or
     *     {@code PARTITION OF}
     */
    record CreateTable(
            Tokens at,
            TableName table,
            List<Column> columns,
            List<TableName> copied,
            boolean columnsKnown,
            boolean onlyIfMissing,
            List<TableName> parents,
            List<ForeignKey> foreignKeys)
            implements SchemaChange {
        public CreateTable {
            columns = List.copyOf(columns);
            copied = List.copyOf(copied);
            parents = List.copyOf(parents);
            foreignKeys = List.copyOf(foreignKeys);
        }
    }

    record DropTable(Tokens at, TableName table) implements SchemaChange {}

    /** A new name or schema for a table or view. */
    record RenameTable(Tokens at, TableName from, TableName to) implements SchemaChange {}

    record AddColumn(Tokens at, TableName table, Column column) implements SchemaChange {}

    record DropColumn(Tokens at, TableName table, String column) implements SchemaChange {}

    record RenameColumn(Tokens at, TableName table, String from, String to) implements SchemaChange {}

    /**
     * A change to the type of a column, to whether it allows NULL, or to both.
     *
     * @param type the new type; empty if it is unchanged
     * @param nullable whether the column now allows NULL; empty if that is unchanged
     */
    record RedefineColumn(
            Tokens at, TableName table, String column, Optional<DataType> type, Optional<Boolean> nullable)
            implements SchemaChange {}

    /**
     * A type change that does more than convert, such as PostgreSQL's {@code ALTER COLUMN epoch TYPE bigint USING 0}.
     *
     * @param discards whether the new values ignore the old ones
     */
    record ReplaceValues(Tokens at, TableName table, String column, boolean discards) implements SchemaChange {}

    record AddForeignKey(Tokens at, ForeignKey foreignKey) implements SchemaChange {}

    /**
     * PostgreSQL's {@code ENABLE TRIGGER} and {@code DISABLE TRIGGER}.
     *
     * @param trigger the trigger's name; empty if every trigger may be affected, as with {@code DISABLE TRIGGER ALL} or
     *     {@code USER}
     * @param fires whether the trigger now fires in ordinary sessions; false after {@code DISABLE} and after
     *     {@code ENABLE REPLICA}
     */
    record SwitchTrigger(Tokens at, TableName table, Optional<String> trigger, boolean fires) implements SchemaChange {}

    record DropConstraint(Tokens at, TableName table, String constraint) implements SchemaChange {}

    /**
     * Liquibase's {@code dropAllForeignKeyConstraints}. No database has such a statement, so it is written as
     * {@code ALTER TABLE … DROP CONSTRAINT ALL}.
     */
    record DropForeignKeys(Tokens at, TableName table) implements SchemaChange {}

    record RenameConstraint(Tokens at, TableName table, String from, String to) implements SchemaChange {}

    /**
     * {@code ATTACH PARTITION} or {@code INHERIT}: from now on, the child's rows can also be read and written through
     * the parent table.
     */
    record AttachChild(Tokens at, TableName parent, TableName child) implements SchemaChange {}

    record DetachChild(Tokens at, TableName parent, TableName child) implements SchemaChange {}

    /**
     * Defines a view or replaces its query: {@code CREATE VIEW} or {@code ALTER VIEW … AS}.
     *
     * @param branches the view's query; for a UNION ALL that can be written, one query per SELECT
     */
    record CreateView(Tokens at, TableName view, List<ViewQuery> branches) implements SchemaChange {
        public CreateView {
            branches = List.copyOf(branches);
        }
    }

    record DropView(Tokens at, TableName view) implements SchemaChange {}

    record CreateSynonym(Tokens at, TableName synonym, TableName of) implements SchemaChange {}

    record DropSynonym(Tokens at, TableName synonym) implements SchemaChange {}

    /**
     * Creates or replaces a routine, trigger or rule.
     *
     * @param writes the writes that its statement leaves to a trigger, a trigger function or a rule
     */
    record Define(Tokens at, StoredDefinition definition, List<Write> writes) implements SchemaChange {
        public Define {
            writes = List.copyOf(writes);
        }

        public Define(Tokens at, StoredDefinition definition) {
            this(at, definition, List.of());
        }
    }

    /**
     * Drops a routine, trigger or rule.
     *
     * @param parameters the parameter types after the name; empty if there are no parentheses
     * @param on the table after {@code ON}
     */
    record Undefine(
            Tokens at,
            StoredDefinition.Kind kind,
            TableName name,
            Optional<List<String>> parameters,
            Optional<TableName> on)
            implements SchemaChange {}
}
