package dev.fencing.run.guards;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardScript;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.input.names.RealNames;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.DeclaredNames;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the guard scripts for the declared tables. */
public final class GuardRun {

    private static final Pattern VERSIONED = Pattern.compile("V(.+?__.*)");

    private GuardRun() {}

    /**
     * Returns a script for each checked module of a build, in their order. Without a configured dialect, it is for the
     * database of the JDBC driver.
     *
     * @throws ConfigurationException if the dialect has no guards, or no table is declared
     */
    public static List<GuardScript> of(List<BuildModule> modules, GuardMode mode) {
        try (Build build =
                Build.complete(modules.stream().map(BuildModule::module).toList())) {
            return IntStream.range(0, modules.size())
                    .filter(i -> modules.get(i).module().checked())
                    .mapToObj(i -> of(
                            build,
                            build.modules().get(i),
                            modules.get(i).dependencies().get(),
                            mode))
                    .toList();
        }
    }

    private static GuardScript of(Build build, LoadedModule module, ModuleLibraries dependencies, GuardMode mode) {
        CheckConfig config = module.config();
        List<String> dialects = dependencies.dialects(config.dialect());
        if (dialects.stream().filter(dialect -> !dialect.equals("h2")).count() > 1) {
            throw new ConfigurationException("There are JDBC drivers for " + String.join(", ", dialects)
                    + ". Choose one with -Dfencing.dialect, or run fencing:migration, which serves all.");
        }
        Declarations declarations = build.declarations(module);
        RealTables real = realTables(module, build.inGroup(module.module().tableGroup()), declarations);
        List<GuardedTable> tables = GuardedTable.guardable(declarations).stream()
                .map(table -> real.place(table, dialects.get(0), true))
                .toList();
        if (declarations.isEmpty() && !config.allowEmpty()) {
            throw new ConfigurationException(frontEnd -> DeclaredNames.nothingDeclared(frontEnd) + ".");
        }
        return GuardDialect.named(dialects.get(0)).scripts(tables, mode);
    }

    /** A module without migrations uses those of the first other module that has some. */
    private static RealTables realTables(LoadedModule module, List<LoadedModule> group, Declarations declarations) {
        return Stream.concat(Stream.of(module), group.stream())
                .map(LoadedModule::inputs)
                .filter(inputs -> !inputs.histories().stream().allMatch(List::isEmpty))
                .findFirst()
                .map(inputs -> RealTables.ofMigrations(new RealNames(inputs.names(), declarations), inputs.histories()))
                .orElseGet(
                        () -> RealTables.ofScripts(new RealNames(module.inputs().names(), declarations), group));
    }

    /**
     * Returns the default path of the undo script: Flyway's undo name, or else the script's name with {@code -undo}.
     */
    public static Path undoBeside(Path install) {
        String name = String.valueOf(install.getFileName());
        Matcher versioned = VERSIONED.matcher(name);
        if (versioned.matches()) {
            return install.resolveSibling("U" + versioned.group(1));
        }
        int ending = name.lastIndexOf('.');
        String stem = ending < 0 ? name : name.substring(0, ending);
        return install.resolveSibling(stem + "-undo" + name.substring(stem.length()));
    }
}
