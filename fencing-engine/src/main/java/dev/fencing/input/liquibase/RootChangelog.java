package dev.fencing.input.liquibase;

import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.format.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A top-level Liquibase changelog: one that the configuration names, or that no other changelog includes.
 *
 * @param histories its changeSets in execution order, once for each configuration, database, context or label that
 *     changes their SQL; then the orders in which an existing database runs them, if they differ
 * @param unlisted the ids of the changeSets that no generated changelog lists as old yet, by the path of their file
 * @param includes its {@code <include>} and {@code <includeAll>} entries, in order
 * @param endsWithInclude whether it has such an entry, and no changeSet follows the last one
 */
public record RootChangelog(
        TextFile file,
        boolean configured,
        List<List<MigrationStep>> histories,
        Map<String, Set<String>> unlisted,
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
