package dev.fencing.run.migration;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Collects what one run tells the user. {@link MigrationResult} describes the parts. */
record MigrationNotes(List<String> messages, List<String> warnings, List<String> steps, List<String> deployment) {

    MigrationNotes() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    MigrationResult result(List<Path> written) {
        return new MigrationResult(
                written,
                messages,
                warnings.stream().distinct().toList(),
                steps.stream().distinct().toList(),
                deployment.stream().distinct().toList());
    }
}
