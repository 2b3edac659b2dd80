package dev.fencing.input.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A directory that the build copies to the class path.
 *
 * @param targetPath the class path folder that it is copied to, empty for the root
 * @param includes empty for all files
 * @param tokens what resource filtering replaces, with the property name as group 1; empty without filtering
 */
public record ResourceDirectory(
        Path path, String targetPath, List<Glob> includes, List<Glob> excludes, Optional<Pattern> tokens) {

    public ResourceDirectory {
        includes = List.copyOf(includes);
        excludes = List.copyOf(excludes);
    }

    /** Whether the build copies a file. */
    public boolean contains(Path file) {
        if (!file.startsWith(path)) {
            return false;
        }
        String name = ReportPath.of(path, file);
        return (includes.isEmpty() || includes.stream().anyMatch(glob -> glob.matches(name)))
                && excludes.stream().noneMatch(glob -> glob.matches(name));
    }

    /** Returns the path within this directory for a name on the class path. */
    Optional<String> relative(String resource) {
        if (targetPath.isEmpty()) {
            return Optional.of(resource);
        }
        return (resource + "/").startsWith(targetPath + "/")
                ? Optional.of("." + resource.substring(targetPath.length()))
                : Optional.empty();
    }
}
