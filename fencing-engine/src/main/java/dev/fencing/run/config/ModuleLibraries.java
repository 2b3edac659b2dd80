package dev.fencing.run.config;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.sql.syntax.dialect.Drivers;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The libraries that a module runs with, which tell its databases and its migration tool.
 *
 * @param declared those that a POM names, in any profile
 * @param resolved those on the class path, including transitive ones
 */
public record ModuleLibraries(List<Library> declared, List<Library> resolved) {

    public static final ModuleLibraries NONE = new ModuleLibraries(List.of(), List.of());

    private static final String H2 = "h2";

    /** A dependency. */
    public record Library(String groupId, String artifactId, boolean testOnly) {}

    /** Identifies libraries by the names that Maven and Gradle give their jars, where no POM describes them. */
    public static ModuleLibraries ofJars(List<Path> main, List<Path> test) {
        return new ModuleLibraries(
                main.stream().map(jar -> library(jar, false)).toList(),
                test.stream()
                        .map(jar -> library(jar, true))
                        .filter(library -> library.artifactId().equals(H2))
                        .toList());
    }

    private static Library library(Path jar, boolean testOnly) {
        String artifactId = String.valueOf(jar.getFileName()).replaceFirst("(?:-\\d.*)?\\.jar$", "");
        return new Library(artifactId.startsWith("flyway-") ? "org.flywaydb" : "", artifactId, testOnly);
    }

    /**
     * Returns the dialects to generate guards for: those of production, then H2 if it is used beside them.
     *
     * @param option the value of {@code fencing.dialect}
     * @throws ConfigurationException if the production database is unknown or has no guards
     */
    public List<String> dialects(String option) {
        Set<String> dialects = new LinkedHashSet<>(
                option.strip().equalsIgnoreCase("auto")
                        ? production()
                        : List.of(option.strip().toLowerCase(Locale.ROOT)));
        for (String dialect : dialects) {
            if (!GuardDialect.IDS.contains(dialect)) {
                throw new ConfigurationException(frontEnd -> "Guards support postgresql, mysql, mariadb and h2, not '"
                        + dialect + "'. Set " + frontEnd.argument(FrontEnd.Option.DIALECT)
                        + ", or write your own triggers as described by " + frontEnd.explainCommand("guards") + ".");
            }
        }
        if (hasH2()) {
            dialects.add(H2);
        }
        return List.copyOf(dialects);
    }

    /** A driver that a POM names counts before one that a library brings along, and H2 counts last. */
    private List<String> production() {
        for (List<Library> libraries : List.of(declared, resolved)) {
            List<String> found = databases(libraries.stream()).stream()
                    .filter(name -> !name.equals(H2))
                    .toList();
            List<String> guarded =
                    found.stream().filter(GuardDialect.IDS::contains).toList();
            if (!found.isEmpty()) {
                return guarded.isEmpty() ? found : guarded;
            }
        }
        if (hasH2OutsideTests()) {
            return List.of(H2);
        }
        throw new ConfigurationException(
                frontEnd -> "The production database is unknown, because no JDBC driver for it is "
                        + frontEnd.choose("among the dependencies", "on --class-path") + ". Set "
                        + frontEnd.argument(FrontEnd.Option.DIALECT) + " to postgresql, mysql, mariadb or h2.");
    }

    public boolean hasH2() {
        return databases(all()).contains(H2);
    }

    public boolean hasH2OutsideTests() {
        return databases(all().filter(library -> !library.testOnly())).contains(H2);
    }

    public boolean hasDriver() {
        return !databases(all().filter(library -> !library.testOnly())).isEmpty();
    }

    public boolean hasRuntime() {
        return all().anyMatch(
                        library -> !library.testOnly() && library.artifactId().equals("fencing-runtime-core"));
    }

    public boolean usesFlyway() {
        return all().anyMatch(library -> library.groupId().equals("org.flywaydb"));
    }

    private Stream<Library> all() {
        return Stream.concat(declared.stream(), resolved.stream());
    }

    private static List<String> databases(Stream<Library> libraries) {
        return libraries
                .flatMap(library -> Drivers.database(library.groupId(), library.artifactId()).stream())
                .distinct()
                .sorted()
                .toList();
    }
}
