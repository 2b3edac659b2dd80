package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardScript;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.run.check.CheckedFolder;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.ModuleLibraries.Library;
import dev.fencing.run.config.TestConfig;
import dev.fencing.run.guards.GuardRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A temporary Maven project whose table {@code account} is fenced by transactions. */
public abstract class MigratedProject extends CheckedFolder {

    protected static final String RESOURCES = "src/main/resources/";
    protected static final String CREATE = "CREATE TABLE account (id BIGINT PRIMARY KEY, balance INT);\n";
    protected static final LocalDateTime NOW = LocalDateTime.of(2030, 2, 3, 4, 5, 6);

    protected String tables = "account:-:TRANSACTION";
    protected String dialect = "auto";

    protected static ModuleLibraries drivers(String... artifactIds) {
        return new ModuleLibraries(
                Stream.of(artifactIds)
                        .map(id -> new Library("example", id, false))
                        .toList(),
                List.of());
    }

    /** Returns the guards of a build with one module. */
    public static GuardScript guards(TestConfig config, String... drivers) {
        return GuardRun.of(List.of(new BuildModule(config.build(), () -> drivers(drivers))), GuardMode.ENFORCE)
                .get(0);
    }

    protected TestConfig project() {
        return module("");
    }

    protected TestConfig module(String name) {
        Path base = folder.resolve(name);
        ResourceDirectory resources =
                new ResourceDirectory(base.resolve(RESOURCES), "", List.of(), List.of(), Optional.empty());
        Path java = base.resolve("src/main/java");
        return TestConfig.in(folder)
                .withTables(tables, "")
                .withDialect(dialect)
                .withProject(
                        new Project(base, List.of(resources), List.of(java), List.of(), Map.of(), List.of()),
                        List.of(java));
    }

    protected void resource(String path, String text) throws IOException {
        write(RESOURCES + path, text);
    }

    protected String read(String path) throws IOException {
        return Files.readString(folder.resolve(RESOURCES + path));
    }

    protected MigrationResult migrate(String... drivers) {
        return MigrationRun.of(
                List.of(new BuildModule(project().build(), () -> drivers(drivers))), MigrationOptions.NONE, NOW);
    }

    /** Returns the new files, relative to the resources. */
    protected List<String> written(MigrationResult result) {
        return result.written().stream()
                .map(file -> ReportPath.of(folder.resolve(RESOURCES), file))
                .toList();
    }

    protected void assertSettled(String... drivers) {
        assertThat(findings(project())).isEmpty();
        assertThat(migrate(drivers).written()).isEmpty();
    }
}
