package dev.fencing.cli;

import dev.fencing.baseline.BaselineFile;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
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
import dev.fencing.run.config.UsualPlaces;
import dev.fencing.run.config.UsualPlaces.ModuleFolder;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the Gradle plugin's request into the modules of a build, each configured as a Maven module would be. */
final class GradleBuild {

    /** What the check reads in a project's folder apart from its places. */
    private static final List<String> SETTINGS = List.of(
            BaselineFile.DEFAULT_NAME,
            "src/test/resources",
            "conf",
            "config",
            "application.properties",
            "application.yml",
            "application.yaml",
            "flyway.conf",
            "flyway.toml",
            "liquibase.properties");

    private static final List<String> PATH_OPTIONS = List.of("migrations", "mappers", "sources");
    private static final String GROUP_OF = "tableGroups.";

    private final Properties request;
    private final List<GradleProject> projects;

    GradleBuild(Properties request) {
        this.request = request;
        this.projects = GradleProject.allIn(request);
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(request.getProperty(name));
    }

    /** Returns a value that the plugin always sends. */
    String required(String name) {
        return option(name).orElseThrow();
    }

    Path root() {
        return Path.of(required("root"));
    }

    List<ModuleConfig> modules() {
        requireKnownGroups();
        // Single projects may have no input and no table. The one that stands for the build may not.
        GradleProject principal = Stream.of(
                        projects.stream().filter(GradleProject::hasJava),
                        projects.stream().filter(GradleProject::hasAnyPlace),
                        projects.stream())
                .flatMap(Function.identity())
                .findFirst()
                .orElseThrow();
        return projects.stream()
                .map(project -> new ModuleConfig(
                        project.name(),
                        config(project, !project.equals(principal)),
                        group(project),
                        project.used(),
                        Set.of(),
                        option("tableGroup").orElse(group(project)).equals(group(project))
                                ? Role.CHECKED
                                : Role.LEFT_OUT,
                        false,
                        project.unresolved().isEmpty()
                                && !dependencies(List.of(project)).hasRuntime()))
                .toList();
    }

    List<BuildModule> withDependencies() {
        return modules().stream()
                .map(module -> new BuildModule(module, () -> dependencies(module.name())))
                .toList();
    }

    List<Path> generated(ModuleConfig module) {
        List<GradleProject> own = projects.stream()
                .filter(each -> each.name().equals(module.name()))
                .toList();
        return flat(own, GradleProject::generated);
    }

    List<Path> libraries() {
        return flat(projects, GradleProject::libraries);
    }

    /** Returns the files and folders that a check reads unless a file names others. Some may not exist. */
    List<Path> readPaths() {
        return Stream.of(
                        flat(projects, GradleProject::places).stream(),
                        flat(projects, GradleProject::resources).stream(),
                        flat(projects, GradleProject::classes).stream(),
                        flat(projects, GradleProject::generated).stream(),
                        projects.stream().flatMap(project -> SETTINGS.stream().map(project.folder()::resolve)),
                        PATH_OPTIONS.stream()
                                .flatMap(option -> list(option).stream().map(name -> path(option, name))),
                        option("baseline").map(name -> path("baseline", name)).stream(),
                        libraries().stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private CheckConfig config(GradleProject project, boolean allowEmpty) {
        List<ModuleFolder> folders = projects.stream()
                .map(each -> new ModuleFolder(each.folder(), List.of(each.output()), true))
                .toList();
        List<ResourceDirectory> resources = project.resources().stream()
                .map(folder -> new ResourceDirectory(folder, "", List.of(), List.of(), Optional.empty()))
                .toList();
        return new CheckConfig(
                root(),
                project.folder(),
                option("tables").orElse(""),
                option("claimTables").orElse(""),
                named("migrations", project),
                named("mappers", project),
                named("sources", project),
                UsualPlaces.of(project.folder(), project.places(), folders),
                new Project(
                        project.folder(),
                        resources,
                        project.sources(),
                        flat(projects, GradleProject::resources),
                        Map.of(),
                        List.of(),
                        project.classes(),
                        true),
                new ExternalDeclarations(List.of(), project.libraries(), Declarations.none(), project.unresolved()),
                option("dialect").orElse("auto"),
                project.release(),
                option("encoding").or(project::encoding).orElse("UTF-8"),
                option("baseline").map(name -> path("baseline", name).toString()),
                projects.size() == 1,
                allowEmpty,
                FindingOptions.parse(list("severities"), list("excludes")),
                FrontEnd.GRADLE);
    }

    /** A path that an option names belongs to the innermost project that contains it, or else to the first. */
    private List<String> named(String option, GradleProject project) {
        return list(option).stream()
                .map(name -> path(option, name))
                .filter(path -> projects.stream()
                        .filter(each -> path.startsWith(each.folder()))
                        .max(Comparator.comparingInt(each -> each.folder().getNameCount()))
                        .orElse(projects.get(0))
                        .equals(project))
                .map(Path::toString)
                .toList();
    }

    /** The driver is often in a project that uses the one with the migrations, or in none that is related to it. */
    private ModuleLibraries dependencies(String name) {
        ModuleLibraries related = dependencies(projects.stream()
                .filter(each -> each.name().equals(name) || each.used().contains(name))
                .toList());
        return related.hasDriver() ? related : dependencies(projects);
    }

    private static ModuleLibraries dependencies(List<GradleProject> some) {
        return ModuleLibraries.ofJars(flat(some, GradleProject::libraries), flat(some, GradleProject::testLibraries));
    }

    private String group(GradleProject project) {
        return option(GROUP_OF + project.name()).orElse("default");
    }

    private void requireKnownGroups() {
        List<String> names = projects.stream().map(GradleProject::name).toList();
        for (String key : request.stringPropertyNames()) {
            if (key.startsWith(GROUP_OF) && !names.contains(key.substring(GROUP_OF.length()))) {
                throw new ConfigurationException("The option tableGroups names '" + key.substring(GROUP_OF.length())
                        + "', which is not a project: use one of " + String.join(" ", names));
            }
        }
        List<String> groups = projects.stream().map(this::group).distinct().toList();
        if (!option("tableGroup").map(groups::contains).orElse(true)) {
            throw new ConfigurationException("No project is in the group that fencing.tableGroup names: use "
                    + String.join(" or ", groups) + ".");
        }
    }

    private Path path(String option, String name) {
        if (name.isBlank()) {
            throw new ConfigurationException("The option fencing." + option + " has an empty entry: remove it.");
        }
        return InputPaths.resolved("fencing." + option, name, root());
    }

    private List<String> list(String name) {
        return option(name).map(value -> List.of(value.split(",", -1))).orElse(List.of());
    }

    private static List<Path> flat(List<GradleProject> some, Function<GradleProject, List<Path>> part) {
        return some.stream().map(part).flatMap(List::stream).distinct().toList();
    }
}
