package dev.fencing.maven;

import dev.fencing.input.file.Project;
import dev.fencing.process.ModuleVerdict;
import dev.fencing.process.RequestRunner;
import dev.fencing.report.ConsoleReport;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.FindingOptions;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.InputPaths;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.sql.tables.DeclarationException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MavenPluginManager;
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
     * The dialect of the SQL: {@code auto} (from each file's path, the JDBC driver or the syntax), {@code postgresql},
     * {@code mysql}, {@code mariadb}, {@code oracle}, {@code sqlserver}, {@code h2} or {@code sqlite}.
     */
    @Parameter(property = "fencing.dialect", defaultValue = "auto")
    private String dialect;

    /** The encoding of files without a byte order mark. */
    @Parameter(property = "fencing.encoding", defaultValue = "${project.build.sourceEncoding}")
    private @Nullable String encoding;

    /** The baseline file. The default is the nearest {@code fencing-baseline.json} in or above the module's folder. */
    @Parameter(property = "fencing.baseline")
    private @Nullable String baseline;

    /** Severities of individual rules: {@code UnreadInput:error,UnverifiableWrite:warning,UnlockedRead:off}. */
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
    private MavenPluginManager plugins;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        try {
            List<AbstractFencingMojo> selected = (goals().isFromCommandLine()
                            ? Stream.concat(Stream.of(project), session.getProjects().stream())
                                    .distinct()
                                    .map(this::in)
                            : Stream.of(this))
                    .filter(goal -> !goal.skip)
                    .toList();
            if (selected.isEmpty()) {
                getLog().info("Skipped: fencing.skip is set.");
            } else {
                run(selected);
            }
        } catch (ConfigurationException | DeclarationException wrong) {
            throw new MojoExecutionException(String.valueOf(wrong.getMessage()));
        }
    }

    /**
     * Does the goal's work.
     *
     * @param goals this goal as each module configures it: all selected modules if it is named on the command line, and
     *     otherwise only the current one
     */
    abstract void run(List<AbstractFencingMojo> goals) throws MojoFailureException;

    /** Returns the least severe finding that fails the module. */
    String failOn() {
        return "never";
    }

    /** Returns where the goal's requests run. */
    RequestRunner analysis() {
        return RequestRunner.inThisJvm();
    }

    final PluginDescriptor plugin() {
        return plugin;
    }

    final boolean isSkipped() {
        return skip;
    }

    final boolean allowsEmpty() {
        return allowEmpty;
    }

    final MavenSession session() {
        return session;
    }

    final MavenProject project() {
        return project;
    }

    final String version() {
        return plugin.getVersion();
    }

    final boolean searchesModules() {
        return searchModules;
    }

    final Reactor reactor() {
        return Reactor.of(session, builder, searchModules);
    }

    final ModuleGoals goals() {
        return new ModuleGoals(plugins, session, execution);
    }

    final AbstractFencingMojo in(MavenProject module) {
        return module.equals(project) ? this : (AbstractFencingMojo) goals().in(module);
    }

    /** Describes all modules of the build, with those of some goals first and as the ones to check. */
    final List<ModuleConfig> build(List<AbstractFencingMojo> checked) {
        return build(checked, true);
    }

    /** @param complete whether a library that cannot be resolved is an error */
    final List<ModuleConfig> build(List<AbstractFencingMojo> checked, boolean complete) {
        return withOthers(
                checked.stream().map(goal -> goal.checkedModule(complete)).toList(), goal -> false);
    }

    /**
     * Describes some modules, and after them all others. Those that will run the goal and pass a test are checked too.
     */
    final List<ModuleConfig> withOthers(List<ModuleConfig> first, Predicate<AbstractFencingMojo> alsoChecked) {
        return Stream.concat(
                        first.stream(),
                        reactor().modules().stream()
                                .filter(module -> first.stream()
                                        .noneMatch(each -> each.name().equals(Reactor.name(module))))
                                .map(module -> in(module).asOtherModule(alsoChecked, failOn())))
                .toList();
    }

    /** @param complete whether a library that cannot be resolved is an error */
    final ModuleConfig checkedModule(boolean complete) {
        return module(Role.CHECKED, tableOptions(), complete, getLog()::warn);
    }

    /** Its warnings and errors are left to its own turn. */
    private ModuleConfig asOtherModule(Predicate<AbstractFencingMojo> alsoChecked, String failOn) {
        // A property that the module's own build sets has no value yet.
        ModulePom.Tables known = tableOptions().isUnresolved()
                        || given(tables).contains("")
                        || given(claimTables).contains("")
                ? new ModulePom.Tables("", "")
                : tableOptions();
        if (!skip && goals().runsIn(project) && session.getProjects().contains(project) && alsoChecked.test(this)) {
            try {
                return module(Role.CHECKED, known, false, warning -> {});
            } catch (ConfigurationException wrong) {
                getLog().debug("Cannot check " + project.getArtifactId() + " yet: " + wrong.getMessage());
            }
        }
        boolean isEverChecked = !skip && (goals().isFromCommandLine() || ModuleGoals.isBoundIn(project));
        Role elsewhere =
                session.getProjects().contains(project) || !failOn().equals(failOn) ? Role.APART : Role.LEFT_OUT;
        return module(isEverChecked ? elsewhere : Role.SKIPPED, known, false, warning -> {});
    }

    private ModulePom.Tables tableOptions() {
        return new ModulePom.Tables(String.join(",", given(tables)), String.join(",", given(claimTables)));
    }

    private ModuleConfig module(Role role, ModulePom.Tables own, boolean complete, Consumer<String> warnings) {
        // Its process starts while Maven resolves the libraries.
        RequestRunner analysis = analysis();
        ProjectLayout layout = ProjectLayout.of(project, session);
        Reactor reactor = reactor();
        UsedModules used = UsedModules.of(project, reactor.modules());
        Properties commandLine = session.getUserProperties();
        String group = tableGroup == null ? new ModulePom(project).tableGroup(commandLine) : tableGroup;
        ExternalDeclarations libraries =
                role != Role.SKIPPED ? places(project).beside(used, complete) : ExternalDeclarations.none();
        // A goal named on the command line runs in every module, whatever their POMs say.
        boolean everywhere = goals().isFromCommandLine();
        CheckConfig config = new CheckConfig(
                layout.root(),
                layout.folder(),
                own.fenced(),
                own.claims(),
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
                                commandLine,
                                // Maven records a phase when the next one begins.
                                project.hasLifecyclePhase("process-resources")),
                new BuildDeclarations(reactor, analysis, project, group, commandLine, warnings).addTo(libraries, own),
                dialect,
                CompilerRelease.of(project),
                Optional.ofNullable(encoding).orElse("UTF-8"),
                Optional.ofNullable(baseline),
                reactor.modules().size() <= 1,
                allowEmpty || layout.isAggregator() || (everywhere && !project.equals(session.getTopLevelProject())),
                controls(role),
                FrontEnd.MAVEN);
        return new ModuleConfig(
                Reactor.name(project),
                config,
                group,
                used.inMainCode(),
                used.onlyInTests(),
                role,
                !searchModules || reactor.lacksModules(),
                places(project).lacksRuntime());
    }

    /** Only a module that is checked fails for a wrong severity. */
    private FindingOptions controls(Role role) {
        try {
            return FindingOptions.parse(given(severities), given(excludes));
        } catch (ConfigurationException wrong) {
            if (role == Role.CHECKED) {
                throw wrong;
            }
            return FindingOptions.NONE;
        }
    }

    /** The same as {@link #build(List)}, with the libraries of each module. */
    final List<BuildModule> withDependencies(List<AbstractFencingMojo> checked) {
        List<ModuleConfig> modules = build(checked);
        return IntStream.range(0, modules.size())
                .mapToObj(i -> new BuildModule(
                        modules.get(i),
                        () -> i < checked.size() ? checked.get(i).dependencies() : ModuleLibraries.NONE))
                .toList();
    }

    private ModuleLibraries dependencies() {
        return ModuleDependencies.of(project, reactor().modules(), places(project)::libraries);
    }

    final DeclaringPlaces places(MavenProject module) {
        return new DeclaringPlaces(module, session, resolver, reactor());
    }

    /** Prints a written report that is not merged with others, and fails if a finding reaches the threshold. */
    final void publish(ModuleVerdict verdict, ReportFiles outputs) throws MojoFailureException {
        print(verdict);
        getLog().info("Report: " + outputs.html());
        getLog().info("SARIF: " + outputs.sarif());
        if (verdict.failure().isPresent()) {
            throw new MojoFailureException(verdict.failure().get() + ". Report: " + outputs.html());
        }
    }

    /** Logs with the module's name, because modules can run in parallel or under the heading of the top module. */
    final Consumer<String> moduleLog() {
        return line ->
                getLog().info(session.getProjects().size() <= 1 ? line : "[" + project.getArtifactId() + "] " + line);
    }

    /** Logs errors as warnings unless they fail the build. */
    final void print(ModuleVerdict verdict) {
        if (ProjectLayout.of(project, session).isAggregator() && verdict.isEmpty()) {
            getLog().debug("Nothing to scan in this aggregator module.");
            return;
        }
        for (ConsoleReport.Message message : verdict.messages()) {
            switch (message.level()) {
                case ERROR -> {
                    if (verdict.failure().isPresent()) {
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
    final ReportFiles outputs(String sarifName, String htmlName) {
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
        return named == null ? layout.output().resolve(usual) : InputPaths.resolved(option, named, layout.folder());
    }

    /** Maven passes null for an empty entry. It is kept, so that it is reported as malformed. */
    private static List<String> given(@Nullable List<@Nullable String> entries) {
        return entries == null
                ? List.of()
                : entries.stream().map(entry -> entry == null ? "" : entry).toList();
    }
}
