package dev.fencing.run.config;

import dev.fencing.sql.syntax.dialect.Drivers;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The declarations that come from outside the sources and options of a goal.
 *
 * @param built the class folders of modules whose sources are read; the sources override their indexes
 * @param others the jars of libraries
 * @param configured the tables that other POM configuration declares; annotations, libraries and the goal's own options
 *     override them
 * @param unresolved the libraries whose jars are missing, as {@code groupId:artifactId}
 * @param drivers the databases for which the module has a production driver
 */
public record ExternalDeclarations(
        List<Path> built, List<Path> others, Declarations configured, List<String> unresolved, List<String> drivers) {

    public ExternalDeclarations {
        built = List.copyOf(built);
        others = List.copyOf(others);
        unresolved = List.copyOf(unresolved);
        drivers = List.copyOf(drivers);
    }

    /** Assumes that every driver among the libraries is used in production. */
    public ExternalDeclarations(List<Path> built, List<Path> others, Declarations configured, List<String> unresolved) {
        this(
                built,
                others,
                configured,
                unresolved,
                Drivers.among(others.stream().map(Path::toString)));
    }

    public ExternalDeclarations(List<Path> built, List<Path> others) {
        this(built, others, Declarations.none(), List.of());
    }

    public static ExternalDeclarations none() {
        return new ExternalDeclarations(List.of(), List.of());
    }

    /** Returns what any of some modules sees. */
    public static ExternalDeclarations of(List<ExternalDeclarations> modules) {
        return new ExternalDeclarations(
                modules.stream().flatMap(each -> each.built.stream()).distinct().toList(),
                modules.stream()
                        .flatMap(each -> each.others.stream())
                        .distinct()
                        .toList(),
                modules.stream()
                        .map(ExternalDeclarations::configured)
                        .reduce(Declarations.none(), (all, next) -> all.and(next.without(all))),
                List.of(),
                modules.stream()
                        .flatMap(each -> each.drivers.stream())
                        .distinct()
                        .toList());
    }

    /** Says what is less certain without the unresolved libraries. */
    public Optional<String> warning() {
        return Optional.of(unresolved)
                .filter(names -> !names.isEmpty())
                .map(names ->
                        "Cannot resolve " + String.join(", ", names) + ", so this report may be incomplete: tables"
                                + " declared there are not checked, and writes through those classes may be missed or misjudged."
                                + " Run mvn install there, or start Maven at the root of the build.");
    }

    /** Adds these declarations to those of the build's annotations and the goal's options. */
    public Declarations and(Declarations here) {
        Declarations all = here.and(DeclaredElsewhere.in(others));
        all = all.and(configured.without(all));
        for (Path place : built) {
            all = all.and(DeclaredElsewhere.in(List.of(place)).without(all));
        }
        return all;
    }
}
