package dev.fencing.input.liquibase;

import dev.fencing.input.file.Step;
import dev.fencing.input.format.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A top-level Liquibase changelog: one that the configuration names, or that no other changelog includes.
 *
 * @param histories its changeSets in execution order, once for each configuration, database, context or label that
 *     changes their SQL
 * @param includes its {@code <include>} and {@code <includeAll>} entries, in order
 * @param endsWithInclude whether it has such an entry, and no changeSet follows the last one
 */
public record RootChangelog(
        TextFile file,
        boolean configured,
        List<List<Step>> histories,
        List<Include> includes,
        boolean endsWithInclude) {

    /**
     * An {@code include} or {@code includeAll} entry of a changelog.
     *
     * @param files the changelogs that it selects, in order
     * @param folder the folder of an {@code includeAll}, if a new SQL file placed there would be included
     * @param unconditional whether it has no context, label, custom filter or custom sort order
     */
    public record Include(List<Path> files, Optional<Path> folder, boolean unconditional) {}
}
