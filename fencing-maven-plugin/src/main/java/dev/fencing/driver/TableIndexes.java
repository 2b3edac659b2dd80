package dev.fencing.driver;

import dev.fencing.table.Declarations;
import java.nio.file.Path;
import java.util.List;

/**
 * The declarations that come from outside the sources and options of a goal.
 *
 * @param built the class folders of modules whose sources are read; the sources override their indexes
 * @param others the jars of libraries
 * @param annotated the tables that annotations declare in modules whose sources the goal does not read
 * @param configured the tables that other POM configuration declares; annotations, libraries and the goal's own options
 *     override them
 */
public record TableIndexes(List<Path> built, List<Path> others, Declarations annotated, Declarations configured) {

    public TableIndexes {
        built = List.copyOf(built);
        others = List.copyOf(others);
    }

    public TableIndexes(List<Path> built, List<Path> others) {
        this(built, others, Declarations.none(), Declarations.none());
    }

    public static TableIndexes none() {
        return new TableIndexes(List.of(), List.of());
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
