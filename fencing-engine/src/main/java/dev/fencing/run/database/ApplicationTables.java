package dev.fencing.run.database;

import dev.fencing.input.Inputs;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a table as the application does, if it is not in the schema of the operator's connection. */
record ApplicationTables(LiveDatabase database, List<Inputs> modules) {

    static ApplicationTables of(List<ModuleConfig> modules, LiveDatabase database) {
        return new ApplicationTables(
                database,
                modules.stream()
                        .filter(ModuleConfig::checked)
                        .map(module -> LoadedModule.read(module.config()))
                        .toList());
    }

    /** Returns the name as it is if there is no such table or sequence. */
    String find(String name) throws SQLException {
        List<String> schemas = modules.stream()
                .map(Inputs::names)
                .flatMap(names -> Stream.of(names.applicationSchema(), names.flywaySchema(), names.liquibaseSchema()))
                .flatMap(Optional::stream)
                .toList();
        try {
            return new LeaseTableSetup(database).find(name, schemas).orElse(name);
        } catch (IllegalStateException ambiguous) {
            throw new ConfigurationException("Several schemas have a table " + name
                    + ": choose one in the URL, or name the table with its schema.");
        }
    }
}
