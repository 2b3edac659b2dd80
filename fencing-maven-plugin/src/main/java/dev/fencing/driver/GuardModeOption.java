package dev.fencing.driver;

import dev.fencing.driver.FrontEnd.Option;
import dev.fencing.guard.GuardMode;
import dev.fencing.guard.GuardedTable;
import dev.fencing.migration.ModeChoice;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the options {@code fencing.guardMode} and {@code fencing.guardTables}. */
public final class GuardModeOption {

    private GuardModeOption() {}

    /**
     * Returns the mode and the tables to which it applies.
     *
     * @throws ConfigurationException if a value is invalid, or tables are named without a mode
     */
    public static ModeChoice of(@Nullable String mode, @Nullable String tables) {
        if (tables == null) {
            return new ModeChoice(mode(mode), List.of());
        }
        if (mode == null) {
            throw new ConfigurationException(frontEnd -> "The option " + frontEnd.name(Option.GUARD_TABLES)
                    + " needs a mode: add " + frontEnd.argument(Option.GUARD_MODE) + "=observe or enforce.");
        }
        return new ModeChoice(
                mode(mode),
                Stream.of(tables.split(",", -1))
                        .map(name -> TableName.parse(name).orElseThrow(() -> undeclared(name)))
                        .toList());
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
                                Option.GUARD_MODE, "is '" + Locations.shown(given) + "': use observe or enforce.")));
    }

    static void requireDeclared(ModeChoice choice, List<GuardedTable> declared) {
        for (TableName table : choice.tables()) {
            if (declared.stream().noneMatch(each -> each.name().matches(table))) {
                throw undeclared(table.toString());
            }
        }
    }

    private static ConfigurationException undeclared(String table) {
        return new ConfigurationException(
                Option.GUARD_TABLES,
                "names '" + Locations.shown(table) + "', which is not a declared table: correct or remove it.");
    }
}
