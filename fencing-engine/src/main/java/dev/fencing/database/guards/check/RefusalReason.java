package dev.fencing.database.guards.check;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Why guards refuse a write. A write whose outcome depends on the stored epochs has no such reason. */
enum RefusalReason {
    /** The session is not marked as a non-job writer. */
    UNMARKED,
    /** PostgreSQL's guards refuse {@code TRUNCATE} from everyone. */
    TRUNCATE,
    /** The statement sets the epoch back, or changes it as a non-job writer. */
    EPOCH;

    static Optional<RefusalReason> of(Write.ToTable write, GuardedTable table, boolean postgreSql, SessionMarks marks) {
        if (postgreSql && marks.skipsTriggers()) {
            return Optional.empty();
        }
        boolean fenced = table.order() != GuardedTable.Order.COUNTER;
        if (write.at().is(0, "TRUNCATE")) {
            return when(postgreSql && fenced, TRUNCATE);
        }
        if (write instanceof Write.NeverFenced
                && (write.at().is(0, "ALTER") || write.at().is(0, "CREATE"))) {
            return Optional.empty();
        }
        boolean nonJob = fenced && marks.isNonJobWriter(postgreSql);
        boolean marked = nonJob || marks.presentsEpoch(postgreSql);
        if (table.order() == GuardedTable.Order.TRANSACTION) {
            return when(!marked, UNMARKED);
        }
        for (List<Assignment> update : updates(write)) {
            Optional<String> epoch = update.stream()
                    .filter(each -> each.column().equalsIgnoreCase(table.epoch()))
                    .map(each -> each.value().asWritten())
                    .filter(value -> !value.equalsIgnoreCase(table.epoch()))
                    .findFirst();
            boolean numbered = update.stream()
                    .anyMatch(each -> table.sequence()
                            .filter(each.column()::equalsIgnoreCase)
                            .isPresent());
            if (epoch.filter(value -> nonJob || value.matches("(?i)0|null|default"))
                    .isPresent()) {
                return Optional.of(EPOCH);
            }
            // Only PostgreSQL can tell that an update of a reentrant table left the epoch out.
            boolean detected = table.order() == GuardedTable.Order.STRICT || (fenced && postgreSql);
            if (epoch.isEmpty() && !numbered && detected && !nonJob) {
                return Optional.of(UNMARKED);
            }
        }
        return when(fenced && deletes(write) && !marked, UNMARKED);
    }

    /** Returns the assignments of each part of a write that updates rows. */
    private static List<List<Assignment>> updates(Write write) {
        if (write instanceof Write.Update update) {
            return List.of(update.assignments());
        } else if (write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Upsert on) {
            return List.of(on.assignments());
        }
        return branches(write)
                .flatMap(branch ->
                        branch instanceof Write.Branch.Updates part ? Stream.of(part.assignments()) : Stream.empty())
                .toList();
    }

    /** {@code REPLACE} and its relatives delete or overwrite the rows that exist. */
    private static boolean deletes(Write write) {
        return write instanceof Write.Delete
                || (write instanceof Write.NeverFenced never && never.copy().isEmpty())
                || branches(write).anyMatch(Write.Branch.Deletes.class::isInstance);
    }

    private static Stream<Write.Branch> branches(Write write) {
        return write instanceof Write.Merge merge ? merge.branches().stream() : Stream.empty();
    }

    private static Optional<RefusalReason> when(boolean condition, RefusalReason refusal) {
        return condition ? Optional.of(refusal) : Optional.empty();
    }
}
