package dev.fencing.sqlrules.context;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Write;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a write does to the rows of a table, or what a foreign key or a trigger reacts to.
 *
 * @param columns the columns of an update; empty if they are not known. They have no underscores, so that a column
 *     equals the attribute that maps it.
 * @param ofKey for a write, whether it may change a key; for a reaction, whether it needs such a change
 */
public record Modification(Kind kind, Set<String> columns, boolean ofKey) {

    /** The events of a trigger. */
    public enum Kind {
        INSERT,
        UPDATE,
        DELETE,
        TRUNCATE
    }

    public static final Modification INSERT = new Modification(Kind.INSERT, Set.of(), false);
    public static final Modification DELETE = new Modification(Kind.DELETE, Set.of(), false);
    static final Modification TRUNCATE = new Modification(Kind.TRUNCATE, Set.of(), false);
    private static final Modification ANY_UPDATE = update(List.of(), true);

    public static Modification update(Collection<String> columns, boolean ofKey) {
        return new Modification(
                Kind.UPDATE,
                columns.stream()
                        .map(each -> each.replace("_", "").toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()),
                ofKey);
    }

    /** Returns what a statement may do. */
    public static List<Modification> of(Write.ToTable write) {
        if (write instanceof Write.Update update) {
            return List.of(assigning(update.assignments(), write));
        } else if (write instanceof Write.Delete) {
            return List.of(DELETE);
        } else if (write instanceof Write.Insert insert) {
            return insert.onExisting() instanceof Write.OnExisting.Upsert upsert
                    ? List.of(INSERT, assigning(upsert.assignments(), write))
                    : List.of(INSERT);
        } else if (write instanceof Write.Merge merge) {
            return merge.branches().stream()
                    .map(branch -> branch instanceof Write.Branch.Updates updates
                            ? assigning(updates.assignments(), write)
                            : branch instanceof Write.Branch.Deletes ? DELETE : INSERT)
                    .toList();
        }
        return write instanceof Write.Unreadable unreadable && unreadable.isIncomplete() ? List.of() : byVerb(write);
    }

    private static List<Modification> byVerb(Write.ToTable write) {
        if (write.at().is(0, "TRUNCATE")) {
            return List.of(TRUNCATE);
        } else if (write.at().is(0, "DELETE")) {
            return List.of(DELETE);
        } else if (write.at().isAny(0, "ALTER", "CREATE", "SELECT")) {
            return List.of();
        }
        // REPLACE deletes the row that it replaces.
        boolean replaces = write.at().hasAny("REPLACE", "DELETE");
        Stream<Modification> own = write.at().is(0, "UPDATE")
                ? Stream.of(ANY_UPDATE)
                : write.at().isAny(0, "COPY", "LOAD", "BULK", "REPLACE")
                        ? Stream.of(INSERT)
                        : Stream.of(INSERT, ANY_UPDATE);
        return Stream.concat(own, replaces ? Stream.of(DELETE) : Stream.empty()).toList();
    }

    /** Whether this write sets off a reaction. */
    boolean causes(Modification reaction) {
        if (kind != reaction.kind) {
            return false;
        }
        if (columns.isEmpty() || reaction.columns.isEmpty()) {
            return ofKey || !reaction.ofKey;
        }
        return !Collections.disjoint(columns, reaction.columns);
    }

    private static Modification assigning(List<Assignment> assignments, Write write) {
        boolean isOpen =
                write.at().has(TokenKind.HOLE) || write.at().asWritten().contains("${");
        return isOpen
                ? ANY_UPDATE
                : update(assignments.stream().map(Assignment::column).toList(), true);
    }
}
