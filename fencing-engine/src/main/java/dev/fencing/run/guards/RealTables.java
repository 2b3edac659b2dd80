package dev.fencing.run.guards;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.MigrationTarget;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.flyway.FlywayLayout;
import dev.fencing.input.names.RealName;
import dev.fencing.input.names.RealNames;
import dev.fencing.input.names.TableLookupResult;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Identifier;
import dev.fencing.sql.tables.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives declared tables the schema and the spelling of the statements that create them.
 *
 * @param schemas for a dialect, the alternative sequences of migrations or scripts that create the tables
 * @param excluded the paths of the scripts that count only for a table that no other creates
 */
public record RealTables(RealNames names, Function<String, List<List<MigrationStep>>> schemas, Set<String> excluded) {

    public static RealTables ofMigrations(RealNames names, List<List<MigrationStep>> histories) {
        return new RealTables(names, dialect -> histories, Set.of());
    }

    public static RealTables ofScripts(RealNames names, List<LoadedModule> modules) {
        List<SqlSource> scripts = modules.stream()
                .flatMap(each -> each.inputs().scripts().stream())
                .toList();
        return new RealTables(
                names,
                dialect -> scriptsFor(dialect, scripts),
                modules.stream()
                        .flatMap(each -> each.overrides().excludedPaths().stream())
                        .collect(Collectors.toSet()));
    }

    /** Returns the scripts that may create tables on a database: all but Fencing's own and those named for another. */
    static List<List<MigrationStep>> scriptsFor(String dialect, List<SqlSource> scripts) {
        List<SqlSource> own = scripts.stream()
                .filter(script -> database(script).filter(dialect::equals).isPresent() && !isGenerated(script))
                .toList();
        List<SqlSource> others = scripts.stream()
                .filter(script -> !isGenerated(script))
                .filter(script -> database(script)
                        // MySQL and MariaDB often share their scripts.
                        .map(name -> own.isEmpty() && isMySql(name) && isMySql(dialect))
                        .orElse(true))
                .toList();
        return RealNames.asHistories(
                Stream.concat(own.stream(), others.stream()).toList());
    }

    /** Returns a message if no statement creates the table on this database. */
    public Optional<String> missing(GuardedTable table, String dialect) {
        return find(table, dialect) instanceof TableLookupResult.Missing missing
                ? Optional.of(missing.message())
                : Optional.empty();
    }

    /**
     * Returns the table as a migration must name it.
     *
     * @param standalone whether the SQL runs outside the migration tool, and so without its default schema
     * @throws ConfigurationException if several tables match
     */
    public GuardedTable place(GuardedTable table, String dialect, boolean standalone) {
        TableLookupResult resolution = find(table, dialect);
        if (resolution instanceof TableLookupResult.Ambiguous ambiguous) {
            throw new ConfigurationException(ambiguous.message() + " Nothing was written.");
        }
        RealName found = resolution instanceof TableLookupResult.Found one
                ? one.name()
                : ((TableLookupResult.Missing) resolution).assumed();
        RealName real = standalone ? found.qualified() : found;
        Optional<String> exact = real.spelling(table.spelling()).table();
        boolean isAlias = !real.name().name().equals(table.name().name());
        GuardedTable named = isAlias ? table.named(real.name().name()) : table;
        GuardedTable placed = named.at(real.schema().map(schema -> sql(schema, real)), exact);
        // With DATABASE_TO_UPPER=FALSE, H2 keeps the case of an unquoted name.
        return exact.isEmpty() && dialect.equals("h2") && resolution instanceof TableLookupResult.Found
                ? placed.writtenAs(real.table().text())
                : placed;
    }

    /** Quotes protect a reserved word. They would change the meaning of a placeholder, and of a name on H2. */
    private static String sql(Identifier schema, RealName table) {
        Identifier safe = table.hasPlaceholder() || table.dialect().equals("h2")
                ? schema
                : new Identifier(table.spelling(Spelling.UNQUOTED).schema().orElse(schema.lowerCase()), true);
        return new RealName(table.dialect(), Optional.empty(), safe, Optional.empty()).sql();
    }

    private TableLookupResult find(GuardedTable table, String dialect) {
        List<List<MigrationStep>> all = schemas.apply(dialect);
        List<List<MigrationStep>> included = all.stream()
                .filter(history ->
                        MigrationStep.textsOf(List.of(history)).noneMatch(text -> excluded.contains(text.path())))
                .toList();
        TableLookupResult found = names.find(table.name(), dialect, included);
        return found instanceof TableLookupResult.Missing && included.size() < all.size()
                ? names.find(table.name(), dialect, all)
                : found;
    }

    private static boolean isGenerated(SqlSource script) {
        String text = script.text().text();
        return MigrationTarget.withCurrentHeader(
                        text.substring(0, Math.min(text.length(), 2 * MigrationTarget.HEADER.length())))
                .startsWith(MigrationTarget.HEADER);
    }

    private static boolean isMySql(String dialect) {
        return dialect.equals("mysql") || dialect.equals("mariadb");
    }

    private static Optional<String> database(SqlSource script) {
        return Stream.of(script.path().toLowerCase(Locale.ROOT).split("[^a-z0-9]+"))
                .flatMap(word -> FlywayLayout.database(word).stream())
                .reduce((outer, inner) -> inner);
    }
}
