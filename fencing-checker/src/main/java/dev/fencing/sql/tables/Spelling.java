package dev.fencing.sql.tables;

import java.util.List;
import java.util.Optional;

/**
 * The names that a table's declaration puts in quotes, in their original case. The checks ignore case, but generated
 * DDL must not. A name that is not quoted is absent.
 */
public record Spelling(
        Optional<String> schema,
        Optional<String> table,
        Optional<String> epochColumn,
        Optional<String> sequenceColumn) {

    public static final Spelling UNQUOTED = of("", "", "");

    /** Extracts the quoted names from a declaration. An omitted name is passed as the empty string. */
    public static Spelling of(String table, String epochColumn, String sequenceColumn) {
        List<String> parts = QuotedNames.split(table, '.');
        return new Spelling(
                parts.size() > 1
                        ? QuotedNames.quoted(parts.get(parts.size() - 2).strip())
                        : Optional.empty(),
                QuotedNames.quoted(parts.get(parts.size() - 1).strip()),
                QuotedNames.quoted(epochColumn.strip()),
                QuotedNames.quoted(sequenceColumn.strip()));
    }

    /** Returns a copy with this exact table name, or without one. */
    public Spelling withTable(Optional<String> exact) {
        return new Spelling(schema, exact, epochColumn, sequenceColumn);
    }

    /** Combines two declarations of one table: a name is quoted if either quotes it. */
    public Spelling or(Spelling other) {
        return new Spelling(
                schema.or(other::schema),
                table.or(other::table),
                epochColumn.or(other::epochColumn),
                sequenceColumn.or(other::sequenceColumn));
    }
}
