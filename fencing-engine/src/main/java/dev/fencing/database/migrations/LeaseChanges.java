package dev.fencing.database.migrations;

import dev.fencing.input.file.MigrationStep;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the lease table lacks after the existing migrations.
 *
 * @param table the statement that creates it, or nothing
 * @param index the statements that create its index, or nothing
 * @param summary a phrase for the change, if there is one
 */
public record LeaseChanges(String table, String index, List<String> summary) {

    static final LeaseChanges NONE = new LeaseChanges("", "", List.of());

    static LeaseChanges of(String dialect, String name, List<List<MigrationStep>> histories) {
        TableName lease = TableName.parse(name).orElseThrow();
        String index = "\n" + LeaseTable.createIndex(name, dialect) + ";\n";
        if (!CreatedTables.in(histories, List.of(lease)).has(lease)) {
            return new LeaseChanges(
                    "\n-- Never delete a row: it holds the lease's epoch.\n" + LeaseTable.create(name, dialect) + ";\n",
                    index,
                    List.of("creates " + name));
        }
        Pattern indexName = Pattern.compile(
                LeaseTable.unquoted(LeaseTable.indexName(name)), Pattern.LITERAL | Pattern.CASE_INSENSITIVE);
        boolean isIndexed = MigrationStep.textsOf(histories)
                .anyMatch(text -> indexName.matcher(text.text().text()).find());
        return isIndexed ? NONE : new LeaseChanges("", index, List.of("adds an index to " + name));
    }

    /** Returns PostgreSQL's statement that builds the index without blocking writers, if an existing table gets it. */
    public Optional<String> indexAhead() {
        return table.isEmpty() && !index.isEmpty()
                ? Optional.of(index.strip().replace(";", "").replace("CREATE INDEX", "CREATE INDEX CONCURRENTLY"))
                : Optional.empty();
    }
}
