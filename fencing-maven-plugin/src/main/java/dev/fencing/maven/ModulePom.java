package dev.fencing.maven;

import dev.fencing.input.file.FileTree;
import dev.fencing.run.config.Encoding;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** What a module's effective POM says about tables and sources, whether or not the module has been built. */
record ModulePom(MavenProject project) {

    static final String PLUGIN = "dev.fencing:fencing-maven-plugin";

    private static final String FENCING = "fencing-maven-plugin";
    private static final String COMPILER = "maven-compiler-plugin";
    private static final List<String> OTHER_LANGUAGES = List.of("src/main/kotlin", "src/main/groovy", "src/main/scala");
    /** The plugins that name further source folders, each with its option. */
    private static final List<Map.Entry<String, String>> SOURCE_OPTIONS = List.of(
            Map.entry("build-helper-maven-plugin", "sources"),
            Map.entry(COMPILER, "compileSourceRoots"),
            Map.entry("kotlin-maven-plugin", "sourceDirs"));

    private static final Pattern COMPILER_OPTION = Pattern.compile("-XepOpt:Fencing:(Claim)?Tables=(\\S+)");

    /** The values of a pair of table options. */
    record Tables(String fenced, String claims) {

        boolean isEmpty() {
            return fenced.isBlank() && claims.isBlank();
        }

        /** Whether it uses a property that is only set while the build runs. */
        boolean isUnresolved() {
            return fenced.contains("${") || claims.contains("${");
        }

        Declarations parse() {
            return TableOptions.parse(fenced, claims);
        }
    }

    /** Returns the file that Maven has read. The flatten and shade plugins replace the project's own with another. */
    Path file() {
        return Objects.requireNonNullElse(project.getModel().getPomFile(), project.getFile())
                .toPath()
                .toAbsolutePath()
                .normalize();
    }

    Path folder() {
        return file().resolveSibling("");
    }

    Path buildFolder() {
        return resolve(project.getBuild().getDirectory());
    }

    Path classes() {
        return resolve(project.getBuild().getOutputDirectory());
    }

    /** The table options of this plugin and of each of its executions. */
    List<Tables> pluginTables(Properties commandLine) {
        return configurations(FENCING)
                .map(each -> new Tables(option(each, "tables", commandLine), option(each, "claimTables", commandLine)))
                .distinct()
                .toList();
    }

    /** The table options that the compiler gets for main sources. */
    List<Tables> compilerTables() {
        return configurations(COMPILER)
                .flatMap(each ->
                        Stream.concat(values(each.getChild("compilerArgs")), values(each.getChild("compilerArgument"))))
                .flatMap(argument -> COMPILER_OPTION.matcher(argument).results())
                .map(found -> found.group(1) == null ? new Tables(found.group(2), "") : new Tables("", found.group(2)))
                .distinct()
                .toList();
    }

    String tableGroup(Properties commandLine) {
        return first("tableGroup", commandLine).orElse("");
    }

    boolean isSkipped(Properties commandLine) {
        return first("skip", commandLine).filter(Boolean::parseBoolean).isPresent();
    }

    Charset encoding() {
        return Encoding.named(first("encoding", new Properties())
                .orElse(project.getProperties().getProperty("project.build.sourceEncoding", "UTF-8")));
    }

    /** Whether the compiler runs the checks, and so keeps the table index up to date. */
    boolean compilesWithChecks() {
        return Stream.concat(
                        configurations(COMPILER).flatMap(ModulePom::values),
                        project.getDependencies().stream().map(Dependency::getArtifactId))
                .anyMatch(value -> value.contains("fencing-checker"));
    }

    /** Whether its build has compiled code that is in no Java source that the checks read. */
    boolean hasUnreadCode() {
        return List.copyOf(project.getCompileSourceRoots()).stream()
                        .map(this::resolve)
                        .anyMatch(root -> root.startsWith(buildFolder()) && hasEntries(root))
                || OTHER_LANGUAGES.stream().map(this::resolve).anyMatch(Files::exists);
    }

    /** Whether its build compiles Kotlin files in its main source folders. */
    boolean compilesKotlin() {
        return project.getPlugin("org.jetbrains.kotlin:kotlin-maven-plugin") != null
                && sourceRoots().stream().anyMatch(folder -> FileTree.has(folder, true, ".kt"));
    }

    private static boolean hasEntries(Path folder) {
        String[] entries = folder.toFile().list();
        return entries != null && entries.length > 0;
    }

    /** The source folders outside the build folder. Maven's own list of them grows while the module is built. */
    List<Path> sourceRoots() {
        return existing(Stream.of(
                        Stream.of(project.getBuild().getSourceDirectory()),
                        OTHER_LANGUAGES.stream(),
                        PomInputs.originalSources(project.getModel(), folder()).stream()
                                .map(Path::toString),
                        addedSourceRoots().stream().map(Path::toString),
                        configurations(FENCING)
                                .flatMap(each -> Stream.of(option(each, "sources", new Properties())
                                        .split(","))))
                .flatMap(Function.identity()));
    }

    /** The source folders that Maven learns of only when it builds the module, or that only a compiler knows. */
    List<Path> addedSourceRoots() {
        return existing(Stream.concat(configuredRoots(), SourceElements.code(project.getBuild()).stream()));
    }

    /** The source folders in the build folder, as far as this run knows them. */
    List<Path> generatedRoots() {
        return Stream.concat(List.copyOf(project.getCompileSourceRoots()).stream(), configuredRoots())
                .map(this::resolve)
                .filter(root -> root.startsWith(buildFolder()))
                .distinct()
                .toList();
    }

    private Stream<String> configuredRoots() {
        Path tests = resolve(Objects.requireNonNullElse(project.getBuild().getTestSourceDirectory(), "src/test"));
        return SOURCE_OPTIONS.stream()
                .flatMap(option ->
                        configurations(option.getKey()).flatMap(each -> values(each.getChild(option.getValue()))))
                .filter(name ->
                        !resolve(name).startsWith(tests) && !resolve(name).startsWith(resolve("src/test")));
    }

    private List<Path> existing(Stream<String> folders) {
        return folders.filter(name -> !name.isBlank())
                .map(this::resolve)
                .filter(root -> !root.startsWith(buildFolder()) && Files.exists(root))
                .distinct()
                .toList();
    }

    /** Folders that may hold a checked-in table index: resources, and classes that no build of this module writes. */
    List<Path> checkedInFolders() {
        Stream<Path> prebuilt = project.getPackaging().equals("pom") ? Stream.of(classes()) : Stream.empty();
        return Stream.concat(
                        List.copyOf(project.getResources()).stream().map(each -> resolve(each.getDirectory())),
                        prebuilt)
                .filter(place -> !place.startsWith(buildFolder()))
                .toList();
    }

    private Path resolve(String name) {
        return folder().resolve(name.strip()).normalize();
    }

    /** Returns an option of this plugin from the first configuration that sets it. */
    Optional<String> first(String name, Properties commandLine) {
        return configurations(FENCING)
                .map(each -> option(each, name, commandLine))
                .filter(value -> !value.isBlank())
                .findFirst();
    }

    /** Maven's precedence: configuration, command line, project property. */
    private String option(Xpp3Dom configuration, String name, Properties commandLine) {
        String configured = values(configuration.getChild(name)).collect(Collectors.joining(","));
        String property = "fencing." + name;
        return configured.isBlank()
                ? commandLine.getProperty(property, project.getProperties().getProperty(property, ""))
                : configured;
    }

    /** A plugin's configuration in each execution that is not for tests, then its general one, even if empty. */
    private Stream<Xpp3Dom> configurations(String artifactId) {
        Plugin plugin = plugin(artifactId).orElseGet(Plugin::new);
        return Stream.concat(
                        plugin.getExecutions().stream()
                                .filter(each -> !isForTests(each) && (artifactId.equals(FENCING) || !isOff(each))),
                        Stream.of(plugin))
                .map(each -> each.getConfiguration() instanceof Xpp3Dom found ? found : new Xpp3Dom("configuration"));
    }

    /** Returns the declaration of this plugin, or else the managed one. */
    Optional<Plugin> plugin() {
        return plugin(FENCING);
    }

    private Optional<Plugin> plugin(String artifactId) {
        return Stream.concat(
                        project.getBuildPlugins().stream(),
                        Stream.ofNullable(project.getPluginManagement())
                                .flatMap(managed -> managed.getPlugins().stream()))
                .filter(each -> each.getArtifactId().equals(artifactId))
                .findFirst();
    }

    private static boolean isForTests(PluginExecution execution) {
        return execution.getId().equals("default-testCompile")
                || (!execution.getGoals().isEmpty()
                        && execution.getGoals().stream().allMatch(goal -> goal.contains("test")))
                || (execution.getConfiguration() instanceof Xpp3Dom options
                        && values(options.getChild("outputDirectory"))
                                .anyMatch(folder -> folder.endsWith("test-classes")
                                        || String.valueOf(execution.getPhase()).contains("test")));
    }

    private static boolean isOff(PluginExecution execution) {
        return "none".equals(execution.getPhase())
                || (execution.getConfiguration() instanceof Xpp3Dom options
                        && values(options.getChild("skipMain")).anyMatch(Boolean::parseBoolean));
    }

    private static Stream<String> values(@Nullable Xpp3Dom element) {
        if (element == null) {
            return Stream.empty();
        }
        return element.getChildCount() == 0
                ? Stream.ofNullable(element.getValue())
                : Stream.of(element.getChildren()).flatMap(ModulePom::values);
    }
}
