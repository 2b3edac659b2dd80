package dev.fencing.input.liquibase;

import dev.fencing.input.file.Step;
import dev.fencing.input.format.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A changelog that is configured, or that no other includes.
 *
 * @param histories its changeSets, under each set of properties
 * @param includes the entries by which it includes files and folders, in order
 * @param endsWithInclude whether no changeSet follows the last of them
 */
public record RootChangelog(
        TextFile file,
        boolean configured,
        List<List<Step>> histories,
        List<Include> includes,
        boolean endsWithInclude) {

    /**
     * An {@code include} or {@code includeAll}.
     *
     * @param files the changelogs that it selects, in order
     * @param folder the folder of an {@code includeAll} that would select a new SQL file
     * @param unconditional whether its files run in the order of their names, under every context and label
     */
    public record Include(List<Path> files, Optional<Path> folder, boolean unconditional) {}
}
