package dev.fencing.input.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A directory that the build copies to the class path.
 *
 * @param targetPath the class path folder that it is copied to, empty for the root
 * @param includes the patterns of the files to copy; empty to copy all files
 * @param tokens matches what resource filtering replaces, such as {@code @name@}, with the property name as group 1;
 *     empty if the directory is not filtered
 */
public record ResourceDirectory(
        Path path, String targetPath, List<Glob> includes, List<Glob> excludes, Optional<Pattern> tokens) {

    public ResourceDirectory {
        includes = List.copyOf(includes);
        excludes = List.copyOf(excludes);
    }

    /** Whether a file is in this directory and is selected by its includes and excludes. */
    public boolean contains(Path file) {
        if (!file.startsWith(path)) {
            return false;
        }
        String name = ReportPath.of(path, file);
        return (includes.isEmpty() || includes.stream().anyMatch(glob -> glob.matches(name)))
                && excludes.stream().noneMatch(glob -> glob.matches(name));
    }

    /** Whether the build copies one of its files to this place on the class path. */
    public boolean provides(String resource) {
        return relative(resource)
                .map(name -> ReportPath.resolve(path, name).normalize())
                .filter(file -> Files.exists(file) && contains(file))
                .isPresent();
    }

    /**
     * Converts the name of a class path resource to a path relative to this directory. Returns empty if the resource is
     * not under {@code targetPath}, the class path folder that this directory is copied to.
     */
    Optional<String> relative(String resource) {
        if (targetPath.isEmpty()) {
            return Optional.of(resource);
        }
        return (resource + "/").startsWith(targetPath + "/")
                ? Optional.of("." + resource.substring(targetPath.length()))
                : Optional.empty();
    }
}
