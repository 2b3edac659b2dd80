package dev.fencing.input.names;

import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.Spelling;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;

/**
 * The name of a table on one database, in its exact spelling.
 *
 * @param schema the qualifier that a migration must write
 * @param defaultSchema the schema that an unqualified name is in, or the value of a placeholder, if the configuration
 *     names it
 */
public record RealName(
        String dialect, Optional<Identifier> schema, Identifier table, Optional<Identifier> defaultSchema) {

    /** Returns the name for the next migration. */
    public TableName name() {
        return new TableName(schema.map(Identifier::text), table.text());
    }

    /**
     * Returns the name for SQL that does not run inside the migration tool, and so lacks its default schema and its
     * placeholders.
     */
    public RealName qualified() {
        return new RealName(
                dialect,
                hasPlaceholder() ? defaultSchema.or(() -> schema) : schema.or(() -> defaultSchema),
                table,
                defaultSchema);
    }

    /** Replaces the schema and the table in a declaration's spelling with their exact case, where that matters. */
    public Spelling spelling(Spelling declared) {
        return new Spelling(
                schema.flatMap(this::exact), exact(table), declared.epochColumn(), declared.sequenceColumn());
    }

    /**
     * Whether the schema is a placeholder, such as <code>${schema}</code>, that only the migration tool can fill in.
     */
    public boolean hasPlaceholder() {
        return schema.filter(RealName::isPlaceholder).isPresent();
    }

    /** Returns the name as SQL. */
    public String sql() {
        return schema.map(each -> sql(each) + ".").orElse("") + sql(table);
    }

    static boolean isPlaceholder(Identifier name) {
        return name.text().contains("${");
    }

    private String sql(Identifier name) {
        String quote = isMySql() ? "`" : "\"";
        return name.quoted() ? quote + name.text().replace(quote, quote + quote) + quote : name.text();
    }

    /** MySQL keeps the case of a table's name even without quotes, and PostgreSQL that of a letter such as Ä. */
    private Optional<String> exact(Identifier name) {
        boolean kept = name.quoted()
                || isPlaceholder(name)
                || (isMySql() && !name.text().equals(name.lowerCase()));
        if (kept) {
            return Optional.of(name.text());
        }
        return Optional.of(name.onPostgreSql())
                .filter(stored -> dialect.equals("postgresql") && !stored.equals(name.lowerCase()));
    }

    private boolean isMySql() {
        return dialect.equals("mysql") || dialect.equals("mariadb");
    }
}
