package dev.fencing.cli;

import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.migration.MigrationOptions;
import dev.fencing.run.migration.MigrationRun;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the next migration, and prints what remains to be done. */
@Command(name = "migration", description = "Writes the lease table and the guards as the next migration.")
final class MigrationCommand extends Subcommand {

    @Mixin
    InputOptions input = new InputOptions();

    @Option(
            names = "--guard-mode",
            paramLabel = "MODE",
            description =
                    "observe, enforce, or none for no guards (default: existing guards keep their mode, and new ones enforce).")
    @Nullable
    String guardMode;

    @Option(
            names = "--guard-tables",
            paramLabel = "LIST",
            description = "The tables to which --guard-mode applies (default: all).")
    @Nullable
    String guardTables;

    @Option(
            names = "--existing-tables",
            paramLabel = "LIST",
            description = "Declared tables that exist although no migration creates them.")
    @Nullable
    String existingTables;

    @Option(
            names = "--remove-guards",
            paramLabel = "LIST",
            description = "Undeclared tables that lose their guards even if some declarations were not read.")
    @Nullable
    String removeGuards;

    @Option(
            names = "--test-class-path",
            paramLabel = "PATHS",
            description = "The jars of the tests. If H2 is among them, it gets a migration too.")
    String testClassPath = "";

    @Override
    public Integer call() {
        MigrationOptions options =
                MigrationOptions.of(guardMode, guardTables, existingTables).removing(removeGuards, List.of());
        CheckConfig config = input.withUsualResources(folder()).config(folder());
        ModuleLibraries dependencies = ModuleLibraries.ofJars(
                input.libraries(folder()), InputOptions.entries(folder(), "--test-class-path", testClassPath));
        MigrationRun.of(
                        List.of(new BuildModule(config, () -> dependencies)),
                        options,
                        LocalDateTime.now(ZoneOffset.UTC))
                .print(terminal().out()::println);
        return Main.CLEAN;
    }
}
