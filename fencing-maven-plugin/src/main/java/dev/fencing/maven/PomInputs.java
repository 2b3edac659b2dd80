package dev.fencing.maven;

import dev.fencing.input.file.Glob;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.run.config.UsualPlaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.Resource;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Reads from an effective POM where a module's inputs are, and how Flyway and Liquibase are configured. */
public final class PomInputs {

    private static final String NAME = "([\\w.-]{1,200}+)";

    private PomInputs() {}

    /** Returns the locations that are read without being named, besides the resources and Java sources. */
    public static List<Path> defaultLocations(Model pom) {
        // Flyway's plugin reads this folder even if the resources exclude it.
        Stream<String> flyway = pom.getBuild().getPlugins().stream()
                .filter(plugin -> plugin.getArtifactId().equals("flyway-maven-plugin"))
                .map(plugin -> "src/main/resources/db/migration");
        return Stream.concat(
                        Stream.concat(UsualPlaces.OTHER.stream(), flyway).map(folder(pom)::resolve),
                        originalSources(pom, folder(pom)).stream())
                .toList();
    }

    /**
     * Returns the folders from which a step such as delombok copies the sources that the build compiles. The copy is
     * build output, which is not read and which a fresh checkout lacks.
     */
    static List<Path> originalSources(Model pom, Path folder) {
        Path compiled = folder.resolve(pom.getBuild().getSourceDirectory()).normalize();
        Path output = folder.resolve(Objects.requireNonNullElse(pom.getBuild().getDirectory(), "target"));
        boolean isCopy = compiled.startsWith(output) || !Files.exists(compiled);
        return Stream.concat(isCopy ? Stream.of("src/main/java") : Stream.empty(), Stream.of("src/main/lombok"))
                .map(folder::resolve)
                .filter(Files::isDirectory)
                .toList();
    }

    /**
     * Describes a module.
     *
     * @param others the modules of the build
     * @param commandLine the properties set with {@code -D}
     * @param hasCompiled whether this run has reached the module's phase {@code compile}
     */
    public static Project of(Model pom, List<Model> others, Properties commandLine, boolean hasCompiled) {
        Map<String, String> properties = new HashMap<>();
        Stream.of(pom.getProperties(), commandLine)
                .forEach(each ->
                        each.stringPropertyNames().forEach(name -> properties.put(name, each.getProperty(name))));
        Stream<Path> sources = Stream.concat(
                        Stream.of(pom.getBuild().getSourceDirectory()), SourceElements.code(pom.getBuild()).stream())
                .map(folder(pom)::resolve)
                .distinct();
        List<Path> otherResources = others.stream()
                .flatMap(other -> resources(other).stream())
                .map(ResourceDirectory::path)
                .sorted()
                .toList();
        return new Project(
                folder(pom),
                resources(pom),
                Stream.concat(sources, originalSources(pom, folder(pom)).stream())
                        .toList(),
                otherResources,
                properties,
                Stream.of("flyway", "liquibase")
                        .flatMap(tool -> settings(pom, tool, properties))
                        .toList(),
                Stream.ofNullable(pom.getBuild().getOutputDirectory())
                        .map(folder(pom)::resolve)
                        .toList(),
                // Only the incremental compiler leaves the classes of a file alone that has merely been touched.
                hasCompiled && "true".equals(properties.get("kotlin.compiler.incremental")));
    }

    private static Path folder(Model pom) {
        return pom.getProjectDirectory().toPath().toAbsolutePath().normalize();
    }

    private static List<ResourceDirectory> resources(Model pom) {
        // Spring Boot's parent switches ${…} off, since Spring and Flyway use that syntax themselves.
        boolean onlyAt = configurations(pom, "maven-resources-plugin")
                .anyMatch(settings -> "false".equals(settings.get("useDefaultDelimiters")));
        Pattern tokens = Pattern.compile(onlyAt ? "@" + NAME + "@" : "(?:@|\\$\\{)" + NAME + "[@}]");
        List<ResourceDirectory> directories = new ArrayList<>();
        // A parallel build may be adding resources to the module.
        List<Resource> all = new ArrayList<>(pom.getBuild().getResources());
        all.addAll(SourceElements.resources(pom.getBuild()));
        for (Resource resource : all) {
            directories.add(new ResourceDirectory(
                    folder(pom).resolve(resource.getDirectory()).normalize(),
                    targetPath(
                            Objects.requireNonNullElse(resource.getTargetPath(), ""),
                            Objects.requireNonNullElse(pom.getBuild().getOutputDirectory(), "target/classes")),
                    resource.getIncludes().stream().map(Glob::new).toList(),
                    resource.getExcludes().stream().map(Glob::new).toList(),
                    resource.isFiltering() ? Optional.of(tokens) : Optional.empty()));
        }
        return directories;
    }

    /** Returns the class path folder for a target path, which may be absolute, and may mix both separators. */
    static String targetPath(String configured, String outputDirectory) {
        String output = Pattern.quote(outputDirectory.replace('\\', '/'));
        return configured.replace('\\', '/').replaceAll("^(?:" + output + "|.*target/classes)(?:/|$)|^\\./?|/$", "");
    }

    /** Returns the settings of each execution of a tool's plugin, which can also be given as properties. */
    private static Stream<Map<String, String>> settings(Model pom, String tool, Map<String, String> properties) {
        Map<String, String> shared = ofTool(tool, properties);
        List<Map<String, String>> all = new ArrayList<>();
        configurations(pom, tool + "-maven-plugin").forEach(configuration -> {
            Map<String, String> settings = new HashMap<>(shared);
            configuration.forEach((key, value) -> settings.put(tool + "." + key, value));
            all.add(settings);
        });
        all.add(shared);
        pom.getProfiles().forEach(profile -> all.add(ofTool(tool, profile.getProperties())));
        return all.stream().filter(settings -> !settings.isEmpty()).distinct();
    }

    private static Map<String, String> ofTool(String tool, Map<?, ?> properties) {
        Map<String, String> settings = new HashMap<>();
        properties.forEach((key, value) -> settings.put(String.valueOf(key), String.valueOf(value)));
        settings.keySet().removeIf(key -> !key.startsWith(tool + ".") || key.endsWith(".version"));
        return settings;
    }

    /** Includes managed plugins and inactive profiles: migrations are often run by a separate command. */
    private static Stream<Map<String, String>> configurations(Model pom, String artifactId) {
        return Stream.concat(
                        Stream.of(pom.getBuild()),
                        pom.getProfiles().stream().flatMap(profile -> Stream.ofNullable(profile.getBuild())))
                .flatMap(build -> Stream.concat(
                        build.getPlugins().stream(),
                        Stream.ofNullable(build.getPluginManagement())
                                .flatMap(managed -> managed.getPlugins().stream())))
                .filter(plugin -> artifactId.equals(plugin.getArtifactId()))
                .flatMap(PomInputs::configurations);
    }

    private static Stream<Map<String, String>> configurations(Plugin plugin) {
        return Stream.concat(
                        Stream.ofNullable(plugin.getConfiguration()),
                        plugin.getExecutions().stream()
                                .flatMap(execution -> Stream.ofNullable(execution.getConfiguration())))
                .map(configuration -> flatten((Xpp3Dom) configuration));
    }

    /** Maven writes lists and maps alike, so a parameter with children is offered as both. */
    private static Map<String, String> flatten(Xpp3Dom configuration) {
        Map<String, String> flat = new HashMap<>();
        for (Xpp3Dom parameter : configuration.getChildren()) {
            flat.put(parameter.getName(), value(parameter));
            for (Xpp3Dom item : parameter.getChildren()) {
                boolean isPair = item.getChild("name") != null && item.getChild("value") != null;
                flat.put(
                        parameter.getName() + "." + (isPair ? value(item.getChild("name")) : item.getName()),
                        value(isPair ? item.getChild("value") : item));
            }
        }
        return flat;
    }

    private static String value(Xpp3Dom element) {
        return element.getChildCount() == 0
                ? Objects.requireNonNullElse(element.getValue(), "")
                : Stream.of(element.getChildren()).map(PomInputs::value).collect(Collectors.joining(","));
    }
}
