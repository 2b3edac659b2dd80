package dev.fencing.sql.writes;

import java.util.List;
import java.util.stream.Stream;

/** Answers questions that apply to several kinds of {@link Write}. */
public final class Writes {

    private Writes() {}

    /** Whether a write is an insert that never updates an existing row. */
    public static boolean onlyInserts(Write write) {
        return write instanceof Write.Insert insert && !(insert.onExisting() instanceof Write.OnExisting.Upsert);
    }

    /** Whether a write is an insert that may update an existing row instead. */
    public static boolean isUpsert(Write write) {
        return write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Upsert;
    }

    /** Whether a write is a delete, or a merge with a branch that deletes. */
    public static boolean deletes(Write write) {
        return write instanceof Write.Delete
                || (write instanceof Write.Merge merge
                        && merge.branches().stream().anyMatch(Write.Branch.Deletes.class::isInstance));
    }

    /** Returns what an update, an upsert or a merge assigns in an existing row. */
    public static List<Assignment> assignments(Write write) {
        if (write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Upsert upsert) {
            return upsert.assignments();
        } else if (write instanceof Write.Merge merge) {
            return merge.branches().stream()
                    .flatMap(each -> each instanceof Write.Branch.Updates updates
                            ? updates.assignments().stream()
                            : Stream.empty())
                    .toList();
        }
        return write instanceof Write.Update update ? update.assignments() : List.of();
    }
}
