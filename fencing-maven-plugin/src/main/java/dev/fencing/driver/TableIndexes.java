package dev.fencing.driver;

import dev.fencing.table.Declarations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The declarations that come from outside the sources and options of a goal.
 *
 * @param built the class folders of modules whose sources are read; the sources override their indexes
 * @param others the jars of libraries
 * @param annotated the tables that annotations declare in modules whose sources the goal does not read
 * @param configured the tables that other POM configuration declares; annotations, libraries and the goal's own options
 *     override them
 * @param unresolved the libraries whose jars are missing, as {@code groupId:artifactId}
 */
public record TableIndexes(
        List<Path> built, List<Path> others, Declarations annotated, Declarations configured, List<String> unresolved) {

    public TableIndexes {
        built = List.copyOf(built);
        others = List.copyOf(others);
        unresolved = List.copyOf(unresolved);
    }

    public TableIndexes(List<Path> built, List<Path> others, Declarations annotated, Declarations configured) {
        this(built, others, annotated, configured, List.of());
    }

    public TableIndexes(List<Path> built, List<Path> others) {
        this(built, others, Declarations.none(), Declarations.none());
    }

    public static TableIndexes none() {
        return new TableIndexes(List.of(), List.of());
    }

    /** Says what is less certain without the unresolved libraries. */
    Optional<String> warning() {
        return Optional.of(unresolved)
                .filter(names -> !names.isEmpty())
                .map(names ->
                        "Cannot resolve " + String.join(", ", names) + ", so this report may be incomplete: tables"
                                + " declared there are not checked, and writes through those classes may be missed or misjudged."
                                + " Run mvn install there, or start Maven at the root of the build.");
    }

    /** Adds these declarations to those of the goal's own sources and options. */
    public Declarations and(Declarations here) {
        Declarations all = here.and(annotated).and(DeclaredElsewhere.in(others));
        all = all.and(configured.without(all));
        for (Path place : built) {
            all = all.and(DeclaredElsewhere.in(List.of(place)).without(all));
        }
        return all;
    }
}
