package dev.fencing.driver;

import dev.fencing.input.file.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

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
        return new Builder(folder).build();
    }

    public CheckConfig withTables(String fenced, String claims) {
        Builder builder = new Builder(this);
        builder.tables = fenced;
        builder.claimTables = claims;
        return builder.build();
    }

    public CheckConfig withMigrations(String... named) {
        Builder builder = new Builder(this);
        builder.migrations = List.of(named);
        return builder.build();
    }

    public CheckConfig withMappers(String... named) {
        Builder builder = new Builder(this);
        builder.mappers = List.of(named);
        return builder.build();
    }

    public CheckConfig withSources(String... named) {
        Builder builder = new Builder(this);
        builder.sources = List.of(named);
        return builder.build();
    }

    public CheckConfig withProject(Project described, List<Path> locations) {
        Builder builder = new Builder(this);
        builder.project = described;
        builder.usual = locations;
        return builder.build();
    }

    public CheckConfig withDeclaring(TableIndexes declaring) {
        Builder builder = new Builder(this);
        builder.declaring = declaring;
        return builder.build();
    }

    public CheckConfig withDialect(String named) {
        Builder builder = new Builder(this);
        builder.dialect = named;
        return builder.build();
    }

    public CheckConfig withBaseline(String named) {
        Builder builder = new Builder(this);
        builder.baseline = Optional.of(named);
        return builder.build();
    }

    public CheckConfig withControls(Controls controls) {
        Builder builder = new Builder(this);
        builder.controls = controls;
        return builder.build();
    }

    /** A mutable copy, so that each {@code with} method sets only its own fields. */
    private static final class Builder {

        private Path root;
        private Path folder;
        private String tables = "";
        private String claimTables = "";
        private List<String> migrations = List.of();
        private List<String> mappers = List.of();
        private List<String> sources = List.of();
        private List<Path> usual = List.of();
        private Project project;
        private TableIndexes declaring = TableIndexes.none();
        private String dialect = "auto";
        private OptionalInt release = OptionalInt.empty();
        private String encoding = "UTF-8";
        private Optional<String> baseline = Optional.empty();
        private boolean complete = true;
        private boolean allowEmpty;
        private Controls controls = Controls.NONE;
        private FrontEnd frontEnd = FrontEnd.MAVEN;

        Builder(Path folder) {
            this.root = folder;
            this.folder = folder;
            this.project = Project.none(folder);
        }

        Builder(CheckConfig from) {
            root = from.root;
            folder = from.folder;
            tables = from.tables;
            claimTables = from.claimTables;
            migrations = from.migrations;
            mappers = from.mappers;
            sources = from.sources;
            usual = from.usual;
            project = from.project;
            declaring = from.declaring;
            dialect = from.dialect;
            release = from.release;
            encoding = from.encoding;
            baseline = from.baseline;
            complete = from.complete;
            allowEmpty = from.allowEmpty;
            controls = from.controls;
            frontEnd = from.frontEnd;
        }

        CheckConfig build() {
            return new CheckConfig(
                    root,
                    folder,
                    tables,
                    claimTables,
                    migrations,
                    mappers,
                    sources,
                    usual,
                    project,
                    declaring,
                    dialect,
                    release,
                    encoding,
                    baseline,
                    complete,
                    allowEmpty,
                    controls,
                    frontEnd);
        }
    }
}
