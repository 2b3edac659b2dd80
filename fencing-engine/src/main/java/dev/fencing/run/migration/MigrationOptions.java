package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.ModeChoice;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.run.config.ShownText;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of the goal {@code migration}.
 *
 * @param existing the declared tables that exist although no migration creates them
 * @param removed the undeclared tables that lose their guards even if some declarations were not read
 * @param leftOut the parts of the build that the build tool has not loaded, and that may declare tables
 */
public record MigrationOptions(
        ModeChoice modes, List<TableName> existing, List<TableName> removed, List<String> leftOut) {

    public static final MigrationOptions NONE = new MigrationOptions(ModeChoice.NONE, List.of(), List.of(), List.of());

    /**
     * Reads {@code fencing.guardMode}, {@code fencing.guardTables} and {@code fencing.existingTables}.
     *
     * @throws ConfigurationException if a value is invalid, or tables are named without a mode
     */
    public static MigrationOptions of(@Nullable String mode, @Nullable String tables, @Nullable String existing) {
        boolean withoutGuards = mode != null && mode.strip().equalsIgnoreCase("none");
        if (tables != null && (mode == null || withoutGuards)) {
            throw new ConfigurationException(frontEnd -> "The option " + frontEnd.name(Option.GUARD_TABLES)
                    + " needs a mode: add " + frontEnd.argument(Option.GUARD_MODE) + "=observe or enforce.");
        }
        return new MigrationOptions(
                withoutGuards
                        ? ModeChoice.WITHOUT_GUARDS
                        : new ModeChoice(mode(mode), tables(Option.GUARD_TABLES, tables), true),
                tables(Option.EXISTING_TABLES, existing),
                List.of(),
                List.of());
    }

    /** Reads {@code fencing.removeGuards}, and notes what the build tool has left out. */
    public MigrationOptions removing(@Nullable String tables, List<String> leftOut) {
        if (tables != null && !modes.wantsGuards()) {
            throw new ConfigurationException(
                    Option.REMOVE_GUARDS,
                    "does not go with the mode none, which keeps the guards of undeclared tables: remove one of the two.");
        }
        return new MigrationOptions(modes, existing, tables(Option.REMOVE_GUARDS, tables), leftOut);
    }

    /**
     * Returns the mode, or empty if the option is not set.
     *
     * @throws ConfigurationException if the value is not a mode
     */
    public static Optional<GuardMode> mode(@Nullable String value) {
        return Optional.ofNullable(value)
                .map(given -> Stream.of(GuardMode.values())
                        .filter(mode -> mode.id().equalsIgnoreCase(given.strip()))
                        .findFirst()
                        .orElseThrow(() -> new ConfigurationException(
                                Option.GUARD_MODE,
                                "is '" + ShownText.of(given)
                                        + "': use observe or enforce, or none for a migration without guards.")));
    }

    void requireDeclared(List<GuardedTable> declared) {
        requireDeclared(Option.GUARD_TABLES, modes.tables(), declared);
        requireDeclared(Option.EXISTING_TABLES, existing, declared);
    }

    private static void requireDeclared(Option option, List<TableName> named, List<GuardedTable> declared) {
        for (TableName table : named) {
            if (declared.stream().noneMatch(each -> each.name().matches(table))) {
                throw undeclared(option, table.toString());
            }
        }
    }

    private static List<TableName> tables(Option option, @Nullable String list) {
        return Stream.ofNullable(list)
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(name -> TableName.parse(name)
                        .orElseThrow(() -> option == Option.REMOVE_GUARDS ? unguarded(name) : undeclared(option, name)))
                .toList();
    }

    static ConfigurationException unguarded(String table) {
        return new ConfigurationException(
                Option.REMOVE_GUARDS,
                "names '" + ShownText.of(table) + "', which has no guards or is still declared: correct or remove it.");
    }

    private static ConfigurationException undeclared(Option option, String table) {
        return new ConfigurationException(
                option, "names '" + ShownText.of(table) + "', which is not a declared table: correct or remove it.");
    }
}
