package dev.fencing.input.liquibase;

import dev.fencing.finding.Migration;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlText;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Liquibase changeSet, with the context that it inherits from its changelog.
 *
 * @param fileComments the changelog's {@code fencing:allow-file} comments
 * @param ignored whether the changeSet, or an include that leads to it, has {@code ignore="true"}
 * @param ordered false if its place in the execution order is unknown, because it is included by an {@code includeAll}
 *     that sorts files with a custom {@code resourceComparator}
 * @param logicalPath the {@code logicalFilePath} by which Liquibase records it, if it has one
 * @param position its place among the changeSets, before {@code runOrder} is applied
 * @param inFirstInclude false if its changelog has been included before
 */
record ChangeSet(
        TextFile file,
        DocumentNode node,
        SqlText fileComments,
        ChangelogProperties properties,
        boolean ignored,
        boolean ordered,
        ObjectQuoting quoting,
        Optional<String> logicalPath,
        int position,
        boolean inFirstInclude) {

    String id() {
        return node.value("author").orElse("") + ":" + node.value("id").orElse("");
    }

    String name() {
        return file.path() + "::" + id();
    }

    /** Returns a sort key for the {@code runOrder} attribute: -1 for "first", 1 for "last", and otherwise 0. */
    int runOrder() {
        return switch (node.value("runOrder").orElse("").toLowerCase(Locale.ROOT)) {
            case "first" -> -1;
            case "last" -> 1;
            default -> 0;
        };
    }

    Migration.Timing timing() {
        // Liquibase does not record a changeSet whose failure it ignores, and runs all of it again the next time.
        if (node.isFalse("failOnError")
                || Stream.of("runAlways", "alwaysRun", "runOnChange")
                        .anyMatch(flag -> node.value(flag).isPresent() && !node.isFalse(flag))) {
            return Migration.Timing.REPEATED;
        }

        // If a precondition fails with onFail or onError set to CONTINUE, Liquibase skips the changeSet and retries it
        // in each later deployment, so it may run after changeSets that follow it.
        boolean deferred = node.children("preConditions").stream()
                .flatMap(conditions -> Stream.of("onFail", "onError").flatMap(name -> conditions.value(name).stream()))
                .anyMatch("CONTINUE"::equalsIgnoreCase);
        return ordered && !deferred ? Migration.Timing.IN_ORDER : Migration.Timing.OUT_OF_ORDER;
    }

    /**
     * Returns the file range of one change in this changeSet, such as an {@code <update>}. It carries the comments in
     * which a {@code fencing:allow} for the change may appear: those of the file, of the changeSet and of the change.
     */
    Region region(DocumentNode change) {
        SqlText ofChange = SqlText.concat(node.comments(), change.comments());
        return new Region(file, change.start(), change.end(), SqlText.concat(fileComments, ofChange));
    }
}
