package dev.fencing.driver;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The configuration of a {@link CheckRun}, independent of any build tool.
 *
 * @param root the folder that paths in reports are relative to
 * @param folder the project's or module's own folder: relative options are looked for here, then in {@code root}
 * @param tables the fenced tables, in the syntax of {@code fencing.tables}
 * @param claimTables the claim tables, in the syntax of {@code fencing.claimTables}
 * @param migrations files and folders that the user named for migrations and scripts
 * @param mappers files and folders that the user named for mappers
 * @param sources files and folders that the user named for Java sources
 * @param usual the default locations; missing ones are ignored
 * @param project its resources and the configuration of its migration tools
 * @param declaring the declarations from other modules and libraries
 * @param dialect a dialect's name, or {@code auto}
 * @param release the Java version that the sources are written in, if it is known
 * @param encoding of files without a byte order mark
 * @param baseline the baseline file, if the user named one
 * @param complete whether this is the whole build, so that no other module can use its declarations
 * @param allowEmpty whether to accept a run without declared tables or without input
 * @param controls severities and excludes
 * @param frontEnd whose names for options the messages use
 */
public record CheckConfig(
        Path root,
        Path folder,
        String tables,
        String claimTables,
        List<String> migrations,
        List<String> mappers,
        List<String> sources,
        List<Path> usual,
        Project project,
        TableIndexes declaring,
        String dialect,
        OptionalInt release,
        String encoding,
        Optional<String> baseline,
        boolean complete,
        boolean allowEmpty,
        Controls controls,
        FrontEnd frontEnd) {

    public CheckConfig {
        migrations = List.copyOf(migrations);
        mappers = List.copyOf(mappers);
        sources = List.copyOf(sources);
        usual = List.copyOf(usual);
    }

    /** Returns the configuration for a folder without a project, in which only named paths are read. */
    public static CheckConfig in(Path folder) {
        return new CheckConfig(
                folder,
                folder,
                "",
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Project.none(folder),
                TableIndexes.none(),
                "auto",
                OptionalInt.empty(),
                "UTF-8",
                Optional.empty(),
                true,
                false,
                Controls.NONE,
                FrontEnd.MAVEN);
    }

    /** Returns an empty ledger for reading the module's files. */
    public InputLedger newLedger() {
        return new InputLedger(root, Encoding.named(encoding), project);
    }

    /** Returns the test whether an exclude pattern matches a path, as reports show it. */
    Predicate<String> exclusion() {
        return controls.excludes().stream()
                .map(pattern -> Controls.matching(pattern, root, folder))
                .reduce(path -> false, Predicate::or);
    }

    public CheckConfig withTables(String fenced, String claims) {
        return with(copy -> {
            copy.tables = fenced;
            copy.claimTables = claims;
        });
    }

    public CheckConfig withMigrations(String... named) {
        return with(copy -> copy.migrations = List.of(named));
    }

    public CheckConfig withMappers(String... named) {
        return with(copy -> copy.mappers = List.of(named));
    }

    public CheckConfig withSources(String... named) {
        return with(copy -> copy.sources = List.of(named));
    }

    public CheckConfig withProject(Project described, List<Path> locations) {
        return with(copy -> {
            copy.project = described;
            copy.usual = locations;
        });
    }

    public CheckConfig withDeclaring(TableIndexes declaring) {
        return with(copy -> copy.declaring = declaring);
    }

    public CheckConfig withDialect(String named) {
        return with(copy -> copy.dialect = named);
    }

    public CheckConfig withBaseline(String named) {
        return with(copy -> copy.baseline = Optional.of(named));
    }

    public CheckConfig withControls(Controls controls) {
        return with(copy -> copy.controls = controls);
    }

    private CheckConfig with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new CheckConfig(
                root,
                folder,
                copy.tables,
                copy.claimTables,
                copy.migrations,
                copy.mappers,
                copy.sources,
                copy.usual,
                copy.project,
                copy.declaring,
                copy.dialect,
                release,
                encoding,
                copy.baseline,
                complete,
                allowEmpty,
                copy.controls,
                frontEnd);
    }

    /** A mutable copy, so that each method names only the components that it changes. */
    private final class Copy {
        private String tables = CheckConfig.this.tables;
        private String claimTables = CheckConfig.this.claimTables;
        private List<String> migrations = CheckConfig.this.migrations;
        private List<String> mappers = CheckConfig.this.mappers;
        private List<String> sources = CheckConfig.this.sources;
        private List<Path> usual = CheckConfig.this.usual;
        private Project project = CheckConfig.this.project;
        private TableIndexes declaring = CheckConfig.this.declaring;
        private String dialect = CheckConfig.this.dialect;
        private Optional<String> baseline = CheckConfig.this.baseline;
        private Controls controls = CheckConfig.this.controls;
    }
}
