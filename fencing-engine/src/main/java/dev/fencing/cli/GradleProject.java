package dev.fencing.cli;

import dev.fencing.input.file.FileTree;
import dev.fencing.run.config.UsualPlaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A project of a Gradle build, as the plugin's request describes it. One without Java has only a name and folders.
 *
 * @param prefix what its keys begin with
 */
record GradleProject(Properties request, String prefix) {

    static List<GradleProject> allIn(Properties request) {
        return Stream.iterate(0, i -> i + 1)
                .map(i -> new GradleProject(request, "project." + i + "."))
                .takeWhile(project -> project.value("name").isPresent())
                .toList();
    }

    /** Returns its path in the build, such as {@code :shop:web}. */
    String name() {
        return value("name").orElseThrow();
    }

    Path folder() {
        return paths("folder").get(0);
    }

    Path output() {
        return paths("output").get(0);
    }

    /** Leaves out generated sources, which come from tools or from sources that are read elsewhere. */
    List<Path> sources() {
        return Stream.concat(paths("sources").stream(), paths("kotlinSources").stream())
                .distinct()
                .filter(source -> !source.startsWith(output()))
                .toList();
    }

    /** Returns the folders of its generated Java sources. */
    List<Path> generated() {
        return Stream.concat(
                        paths("sources").stream().filter(source -> source.startsWith(output())),
                        paths("processed").stream())
                .toList();
    }

    /** Returns the libraries that Gradle cannot find. Only the survey goes on without them. */
    List<String> unresolved() {
        return lines("unresolved");
    }

    List<Path> resources() {
        List<Path> given = paths("resources");
        return given.isEmpty() ? List.of(folder().resolve("src/main/resources")) : given;
    }

    /** Returns the default locations apart from the resources. */
    List<Path> places() {
        return Stream.concat(sources().stream(), UsualPlaces.OTHER.stream().map(folder()::resolve))
                .distinct()
                .toList();
    }

    /** Returns its class folders if it has Kotlin code. */
    List<Path> classes() {
        return paths("classes");
    }

    List<Path> libraries() {
        return paths("libraries").stream().filter(Files::exists).toList();
    }

    List<Path> testLibraries() {
        return paths("testLibraries");
    }

    /** Returns the names of the projects that it depends on, directly or not. */
    Set<String> used() {
        return Set.copyOf(lines("used"));
    }

    Optional<String> encoding() {
        return value("encoding");
    }

    OptionalInt release() {
        return value("release").stream().mapToInt(Integer::parseInt).findFirst();
    }

    boolean hasJava() {
        // The check reports what it cannot read.
        return sources().stream().anyMatch(folder -> FileTree.has(folder, false, ".java", ".kt"));
    }

    boolean hasAnyPlace() {
        return Stream.concat(places().stream(), resources().stream()).anyMatch(Files::exists);
    }

    private List<Path> paths(String key) {
        return lines(key).stream().map(name -> Path.of(name).normalize()).toList();
    }

    private List<String> lines(String key) {
        return value(key).stream().flatMap(String::lines).toList();
    }

    private Optional<String> value(String key) {
        return Optional.ofNullable(request.getProperty(prefix + key)).filter(value -> !value.isEmpty());
    }
}
