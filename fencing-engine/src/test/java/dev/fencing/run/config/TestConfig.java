package dev.fencing.run.config;

import dev.fencing.input.file.Project;
import dev.fencing.report.Report;
import dev.fencing.run.check.CheckRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Builds the {@link CheckConfig} of a test. Each method returns a changed copy. */
public final class TestConfig {

    private final CheckConfig base;
    private String tables;
    private String claimTables;
    private List<String> migrations;
    private List<String> mappers;
    private List<String> sources;
    private List<Path> usual;
    private Project project;
    private ExternalDeclarations declaring;
    private String dialect;
    private Optional<String> baseline;
    private FindingOptions controls;

    private TestConfig(CheckConfig base) {
        this.base = base;
        this.tables = base.tables();
        this.claimTables = base.claimTables();
        this.migrations = base.migrations();
        this.mappers = base.mappers();
        this.sources = base.sources();
        this.usual = base.usual();
        this.project = base.project();
        this.declaring = base.declaring();
        this.dialect = base.dialect();
        this.baseline = base.baseline();
        this.controls = base.controls();
    }

    public static TestConfig of(CheckConfig config) {
        return new TestConfig(config);
    }

    /** Starts with a folder without a project, in which only named paths are read. */
    public static TestConfig in(Path folder) {
        return of(new CheckConfig(
                folder,
                folder,
                "",
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Project.none(folder),
                ExternalDeclarations.none(),
                "auto",
                OptionalInt.empty(),
                "UTF-8",
                Optional.empty(),
                true,
                false,
                FindingOptions.NONE,
                FrontEnd.MAVEN));
    }

    public TestConfig withTables(String fenced, String claims) {
        return with(copy -> {
            copy.tables = fenced;
            copy.claimTables = claims;
        });
    }

    public TestConfig withMigrations(String... named) {
        return with(copy -> copy.migrations = List.of(named));
    }

    public TestConfig withMappers(String... named) {
        return with(copy -> copy.mappers = List.of(named));
    }

    public TestConfig withSources(String... named) {
        return with(copy -> copy.sources = List.of(named));
    }

    public TestConfig withProject(Project described, List<Path> locations) {
        return with(copy -> {
            copy.project = described;
            copy.usual = locations;
        });
    }

    public TestConfig withDeclaring(ExternalDeclarations declaring) {
        return with(copy -> copy.declaring = declaring);
    }

    public TestConfig withDialect(String named) {
        return with(copy -> copy.dialect = named);
    }

    public TestConfig withBaseline(String named) {
        return with(copy -> copy.baseline = Optional.of(named));
    }

    public TestConfig withControls(FindingOptions controls) {
        return with(copy -> copy.controls = controls);
    }

    public CheckConfig build() {
        return new CheckConfig(
                base.root(),
                base.folder(),
                tables,
                claimTables,
                migrations,
                mappers,
                sources,
                usual,
                project,
                declaring,
                dialect,
                base.release(),
                base.encoding(),
                baseline,
                base.complete(),
                base.allowEmpty(),
                controls,
                base.frontEnd());
    }

    /** Runs the check. */
    public Report check() {
        return CheckRun.of(build(), line -> {});
    }

    private TestConfig with(Consumer<TestConfig> change) {
        TestConfig copy = of(build());
        change.accept(copy);
        return copy;
    }
}
