package dev.fencing.input.liquibase;

import dev.fencing.input.file.Region;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.TextFile;
import dev.fencing.rule.Migration;
import dev.fencing.sql.SqlText;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A changeSet in its changelog.
 *
 * @param fileComments the allowances for the whole file
 * @param ignored whether it, or an include that leads to it, has {@code ignore="true"}
 * @param ordered false below an {@code includeAll} that is sorted by user code
 */
record ChangeSet(
        TextFile file,
        DocumentNode node,
        SqlText fileComments,
        ChangelogProperties properties,
        boolean ignored,
        boolean ordered) {

    String id() {
        return node.value("author").orElse("") + ":" + node.value("id").orElse("");
    }

    String name() {
        return file.path() + "::" + id();
    }

    /** Returns the sort key that {@code runOrder} gives. */
    int runOrder() {
        return switch (node.value("runOrder").orElse("").toLowerCase(Locale.ROOT)) {
            case "first" -> -1;
            case "last" -> 1;
            default -> 0;
        };
    }

    Migration.Timing timing() {
        if (Stream.of("runAlways", "alwaysRun", "runOnChange")
                .anyMatch(flag -> node.value(flag).isPresent() && !node.isFalse(flag))) {
            return Migration.Timing.REPEATED;
        }

        // After CONTINUE, Liquibase tries the changeSet again in each later deployment.
        boolean deferred = node.children("preConditions").stream()
                .flatMap(conditions -> Stream.of("onFail", "onError").flatMap(name -> conditions.value(name).stream()))
                .anyMatch("CONTINUE"::equalsIgnoreCase);
        return ordered && !deferred ? Migration.Timing.IN_ORDER : Migration.Timing.OUT_OF_ORDER;
    }

    /** Returns the position of one of its changes, with every comment that can allow it. */
    Region region(DocumentNode change) {
        return new Region(
                file,
                change.start(),
                change.end(),
                SqlText.builder()
                        .append(fileComments)
                        .append(node.comments())
                        .append(change.comments())
                        .build());
    }
}
