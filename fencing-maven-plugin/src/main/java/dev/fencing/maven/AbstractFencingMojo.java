package dev.fencing.maven;

import dev.fencing.driver.CheckConfig;
import dev.fencing.driver.CheckRun;
import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.Controls;
import dev.fencing.driver.Dependencies;
import dev.fencing.driver.FailOn;
import dev.fencing.driver.FrontEnd;
import dev.fencing.driver.Locations;
import dev.fencing.driver.Outputs;
import dev.fencing.driver.TableIndexes;
import dev.fencing.input.file.Project;
import dev.fencing.report.ConsoleReport;
import dev.fencing.report.Report;
import dev.fencing.table.DeclarationException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectBuilder;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.jspecify.annotations.Nullable;

/** The options and reporting that the goals share. */
@SuppressWarnings("NullAway.Init") // Maven fills the fields before it runs the goal.
abstract class AbstractFencingMojo extends AbstractMojo {

    /**
     * Fenced tables, in addition to those declared by annotations:
     * {@code inventory:writer_epoch:STRICT,app.report_line:writer_epoch:REENTRANT:writer_seq}. Trailing fields are
     * optional.
     */
    @Parameter(property = "fencing.tables")
    private @Nullable List<@Nullable String> tables;

    /**
     * Claim tables, in addition to those declared by annotations:
     * {@code jobs:lease_epoch:status:claimed|running:lease_expires_at}. Trailing fields are optional.
     */
    @Parameter(property = "fencing.claimTables")
    private @Nullable List<@Nullable String> claimTables;

    /**
     * Files and folders with migrations and SQL scripts, in addition to the default locations. Folders are searched
     * recursively. Flyway and Liquibase migrations are checked in execution order.
     */
    @Parameter(property = "fencing.migrations")
    private @Nullable List<@Nullable String> migrations;

    /** Files and folders with MyBatis mappers and ORM mapping files, in addition to the default locations. */
    @Parameter(property = "fencing.mappers")
    private @Nullable List<@Nullable String> mappers;

    /** Files and folders with Java sources, in addition to the default locations. */
    @Parameter(property = "fencing.sources")
    private @Nullable List<@Nullable String> sources;

    /**
     * The dialect of the SQL: {@code auto} (detected per file), {@code postgresql}, {@code mysql}, {@code mariadb},
     * {@code oracle}, {@code sqlserver}, {@code h2} or {@code sqlite}.
     */
    @Parameter(property = "fencing.dialect", defaultValue = "auto")
    private String dialect;

    /** The encoding of files without a byte order mark. */
    @Parameter(property = "fencing.encoding", defaultValue = "${project.build.sourceEncoding}")
    private @Nullable String encoding;

    /** The baseline file. The default is the nearest {@code fencing-baseline.json} in or above the module's folder. */
    @Parameter(property = "fencing.baseline")
    private @Nullable String baseline;

    /** Severities of individual rules: {@code UnfencedInsert:error,UnverifiableWrite:warning,UnlockedRead:off}. */
    @Parameter(property = "fencing.severities")
    private @Nullable List<@Nullable String> severities;

    /**
     * Files whose findings are not reported, as Ant-style patterns relative to the module or the root of the build. The
     * report lists them.
     */
    @Parameter(property = "fencing.excludes")
    private @Nullable List<@Nullable String> excludes;

    /** Whether to succeed when no table is declared or no input is found. */
    @Parameter(property = "fencing.allowEmpty", defaultValue = "false")
    private boolean allowEmpty;

    /**
     * Separates modules that use different databases. A module sees the tables of modules in the same group and of its
     * dependencies. By default all modules are in one group.
     */
    @Parameter(property = "fencing.tableGroup")
    private @Nullable String tableGroup;

    /**
     * Whether to read declarations from the enclosing build when Maven is started inside a module or with {@code -N}.
     */
    @Parameter(property = "fencing.searchModules", defaultValue = "true")
    private boolean searchModules;

    /** Whether to skip the goal. */
    @Parameter(property = "fencing.skip", defaultValue = "false")
    private boolean skip;

    /**
     * The SARIF report. The default is {@code target/fencing/fencing.sarif}, or {@code database.sarif} for
     * {@code verify-database}.
     */
    @Parameter(property = "fencing.sarif")
    private @Nullable String sarif;

    /** Whether SARIF includes baselined findings as suppressed results. Leave it off for GitHub code scanning. */
    @Parameter(property = "fencing.sarifBaselined", defaultValue = "false")
    private boolean sarifBaselined;

    /** The folder of the build within its repository, which is prepended to the paths in SARIF. */
    @Parameter(property = "fencing.sarifPathPrefix")
    private @Nullable String sarifPathPrefix;

    /**
     * The HTML report. The default is {@code target/fencing/index.html}, or {@code database.html} for
     * {@code verify-database}.
     */
    @Parameter(property = "fencing.html")
    private @Nullable String html;

    /** The JUnit XML report. By default none is written. */
    @Parameter(property = "fencing.junit")
    private @Nullable String junit;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private MavenSession session;

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${plugin}", readonly = true, required = true)
    private PluginDescriptor plugin;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private MojoExecution execution;

    @Inject
    private ProjectDependenciesResolver resolver;

    @Inject
    private ProjectBuilder builder;

    @Inject
    private LifecycleExecutor lifecycle;

    @Inject
    private BuildPluginManager plugins;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        if (skip) {
            getLog().info("Skipped: fencing.skip is set.");
            return;
        }
        try {
            runInModules();
            if (!isDelegated()) {
                afterAllModules();
            }
        } catch (ConfigurationException | DeclarationException wrong) {
            throw new MojoExecutionException(String.valueOf(wrong.getMessage()));
        }
    }

    private void runInModules() throws MojoExecutionException, MojoFailureException {
        EveryModule modules = modules();
        if (!modules.startsOthers(project)) {
            run();
            return;
        }
        List<String> failures = new ArrayList<>();
        try {
            run();
        } catch (MojoFailureException failed) {
            failures.add(project.getArtifactId() + ": " + failed.getMessage());
        }
        failures.addAll(modules.runInOthers());
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("; ", failures));
        }
    }

    private EveryModule modules() {
        return new EveryModule(lifecycle, plugins, session, execution);
    }

    abstract void run() throws MojoFailureException;

    /** Runs once after a goal named on the command line has succeeded in all modules; otherwise after each module. */
    void afterAllModules() {}

    /** Whether the top module of the build started this execution. */
    final boolean isDelegated() {
        return modules().isStartedByTop(project);
    }

    final MavenSession session() {
        return session;
    }

    final CheckConfig config() {
        return config(true);
    }

    /** @param complete whether a library that cannot be resolved is an error */
    private CheckConfig config(boolean complete) {
        ProjectLayout layout = ProjectLayout.of(project, session);
        Reactor reactor = Reactor.of(session, builder, searchModules);
        UsedModules used = UsedModules.of(project, reactor.modules());
        // A goal named on the command line runs in every module, whatever their POMs say.
        boolean everywhere = execution.getSource() == MojoExecution.Source.CLI;
        return new CheckConfig(
                layout.root(),
                layout.folder(),
                String.join(",", given(tables)),
                String.join(",", given(claimTables)),
                given(migrations),
                given(mappers),
                given(sources),
                ModulePlaces.of(project, layout.usualPlaces(), reactor.modules(), everywhere),
                project.getFile() == null
                        ? Project.none(layout.folder())
                        : PomInputs.of(
                                project.getModel(),
                                reactor.modules().stream()
                                        .map(MavenProject::getModel)
                                        .toList(),
                                session.getUserProperties()),
                used.sources(),
                declaredElsewhere(reactor, used, complete),
                dialect,
                CompilerRelease.of(project),
                Optional.ofNullable(encoding).orElse("UTF-8"),
                Optional.ofNullable(baseline),
                reactor.modules().size() <= 1,
                allowEmpty || layout.isAggregator() || isDelegated(),
                Controls.parse(given(severities), given(excludes)),
                FrontEnd.MAVEN);
    }

    final Dependencies dependencies() {
        Reactor reactor = Reactor.of(session, builder, searchModules);
        DeclaringPlaces places = new DeclaringPlaces(project, session, resolver);
        return ModuleDependencies.of(project, reactor.modules(), module -> places.libraries(module, reactor));
    }

    private TableIndexes declaredElsewhere(Reactor reactor, UsedModules used, boolean complete) {
        Properties commandLine = session.getUserProperties();
        String group = tableGroup == null ? new ModulePom(project).tableGroup(commandLine) : tableGroup;
        return new BuildDeclarations(reactor, project, group, commandLine, getLog()::warn)
                .addTo(
                        new DeclaringPlaces(project, session, resolver).beside(used, reactor, complete),
                        new ModulePom.Tables(String.join(",", given(tables)), String.join(",", given(claimTables))));
    }

    /** Checks the module, writes its reports and those of the build, and fails if a finding reaches the threshold. */
    final void check(String failOn) throws MojoFailureException {
        Optional<AggregateReport> aggregate = AggregateReport.root(session)
                .map(root -> new AggregateReport(
                        session,
                        root,
                        Reactor.of(session, builder, searchModules).modules(),
                        plugin.getVersion(),
                        getLog()));
        FailOn threshold;
        Report report;
        try {
            threshold = FailOn.named(failOn);
            // A run that cannot fail promises nothing, so it may go on without a library.
            report = CheckRun.of(config(threshold != FailOn.NEVER), moduleLog());
        } catch (ConfigurationException | DeclarationException wrong) {
            aggregate.ifPresent(
                    all -> all.addFailure(project, execution.getExecutionId(), String.valueOf(wrong.getMessage())));
            throw wrong;
        }
        Outputs own = outputs(ProjectLayout.SARIF, ProjectLayout.HTML);
        if (aggregate.isEmpty()) {
            publish(report, threshold, own);
            return;
        }
        aggregate.get().add(project, execution.getExecutionId(), report, own);
        print(report, threshold.fails(report));
        // The path of the merged report is printed once, at the end of the build.
        if (threshold.fails(report)) {
            throw new MojoFailureException(threshold.verdict(report));
        }
    }

    /** Writes and prints a report that is not merged with others, and fails if a finding reaches the threshold. */
    final void publish(Report report, FailOn threshold, Outputs outputs) throws MojoFailureException {
        outputs.write(report, ProjectLayout.title(project), plugin.getVersion());
        print(report, threshold.fails(report));
        getLog().info("Report: " + outputs.html());
        getLog().info("SARIF: " + outputs.sarif());
        if (threshold.fails(report)) {
            throw new MojoFailureException(threshold.verdict(report) + ". Report: " + outputs.html());
        }
    }

    /** Logs with the module's name, because modules can run in parallel or under the heading of the top module. */
    final Consumer<String> moduleLog() {
        return line ->
                getLog().info(session.getProjects().size() <= 1 ? line : "[" + project.getArtifactId() + "] " + line);
    }

    /** Logs errors as warnings unless they fail the build. */
    private void print(Report report, boolean fails) {
        if (ProjectLayout.of(project, session).isAggregator() && report.isEmpty()) {
            getLog().debug("Nothing to scan in this aggregator module.");
            return;
        }
        for (ConsoleReport.Message message : ConsoleReport.of(report)) {
            switch (message.level()) {
                case ERROR -> {
                    if (fails) {
                        getLog().error(message.text());
                    } else {
                        getLog().warn(message.text());
                    }
                }
                case WARNING -> getLog().warn(message.text());
                case INFO -> moduleLog().accept(message.text());
            }
        }
    }

    /** Returns the module's report files, given their default names. */
    final Outputs outputs(String sarifName, String htmlName) {
        return ProjectLayout.of(project, session)
                .outputs(
                        name -> Optional.ofNullable(
                                switch (name) {
                                    case "sarif" -> sarif;
                                    case "html" -> html;
                                    case "junit" -> junit;
                                    case "sarifBaselined" -> String.valueOf(sarifBaselined);
                                    case "sarifPathPrefix" -> sarifPathPrefix;
                                    default -> throw new IllegalArgumentException(name);
                                }),
                        sarifName,
                        htmlName);
    }

    /** Returns the configured file, or else the default one in the report folder. */
    final Path output(String option, @Nullable String named, String usual) {
        ProjectLayout layout = ProjectLayout.of(project, session);
        return named == null ? layout.output().resolve(usual) : Locations.resolved(option, named, layout.folder());
    }

    /** Maven passes null for an empty entry. It is kept, so that it is reported as malformed. */
    private static List<String> given(@Nullable List<@Nullable String> entries) {
        return entries == null
                ? List.of()
                : entries.stream().map(entry -> entry == null ? "" : entry).toList();
    }
}
