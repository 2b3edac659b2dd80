package dev.fencing.input.file;

import dev.fencing.sql.SqlText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the build tool knows about a module.
 *
 * @param folder the module's folder
 * @param resources its resource directories
 * @param sourceRoots its Java source directories
 * @param otherResources the resource directories of the other modules in the build
 * @param properties the build's properties
 * @param plugins the configurations of the Flyway and Liquibase plugins, with keys such as {@code flyway.locations}
 * @param classes the folders into which its Kotlin code is compiled
 * @param isCompiled whether this build has brought those folders up to date, whatever the times of their files say
 */
public record Project(
        Path folder,
        List<ResourceDirectory> resources,
        List<Path> sourceRoots,
        List<Path> otherResources,
        Map<String, String> properties,
        List<Map<String, String>> plugins,
        List<Path> classes,
        boolean isCompiled) {

    /** Creates a project whose class folders are unknown. */
    public Project(
            Path folder,
            List<ResourceDirectory> resources,
            List<Path> sourceRoots,
            List<Path> otherResources,
            Map<String, String> properties,
            List<Map<String, String>> plugins) {
        this(folder, resources, sourceRoots, otherResources, properties, plugins, List.of(), false);
    }

    public Project {
        resources = List.copyOf(resources);
        sourceRoots = List.copyOf(sourceRoots);

        otherResources = List.copyOf(otherResources);
        properties = Map.copyOf(properties);
        plugins = List.copyOf(plugins);
        classes =
                classes.stream().map(each -> each.toAbsolutePath().normalize()).toList();
    }

    /**
     * Returns a project for a folder without a Maven build, so that only the locations that the user names are read.
     */
    public static Project none(Path folder) {
        return new Project(folder.toAbsolutePath().normalize(), List.of(), List.of(), List.of(), Map.of(), List.of());
    }

    /**
     * Whether this describes a real Maven module, as opposed to the placeholder from {@link #none}. The test relies on
     * every Maven module having a resource directory.
     */
    public boolean exists() {
        return !resources.isEmpty();
    }

    /**
     * Applies Maven's resource filtering to text from a file: replaces markers such as {@code @name@} with the build's
     * properties. The text is returned unchanged if Maven does not filter that file.
     */
    public SqlText filter(Path file, SqlText text) {
        for (ResourceDirectory directory : resources) {
            if (directory.tokens().isPresent() && directory.contains(file)) {
                return text.fillIn(
                        directory.tokens().get(), token -> Optional.ofNullable(properties.get(token.group(1))));
            }
        }
        return text;
    }
}
