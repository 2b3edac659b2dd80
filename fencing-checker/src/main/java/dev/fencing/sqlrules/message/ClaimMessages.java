package dev.fencing.sqlrules.message;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.JavaPlace.InterfaceMethod;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The messages and fixes for writes to claim tables. */
public final class ClaimMessages {

    private ClaimMessages() {}

    /** On a worker's method, an allowance would also cover the writes of all its callees. */
    public static Advice allowance(ClaimTable table, Wording wording) {
        String name = "\"" + wording.table(table.name()) + "\"";
        return Advice.of("give it a method of its own with ")
                .appendCode(language -> "@UnfencedWriteAllowed(tables = "
                        + (language == Language.KOTLIN ? "[" + name + "]" : name) + ", reason = \"…\")")
                .append(".");
    }

    /** Returns the fix for code without a claim whose write looks like one. */
    public static Advice withoutGrant(ClaimTable table, Wording wording) {
        return Advice.of(
                        "Leave the key, epoch, lease, holder and held status to the worker. If this write must set them, ")
                .append(allowance(table, wording));
    }

    public static Diagnostic claim(ClaimTable table, Write write, Reason reason, String nextEpoch, Wording wording) {
        String epoch = wording.column(table.epochColumn());
        boolean onDuplicateKey =
                write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Assigns;
        String fix = table.hasTicket()
                ? "Store a new UUID.randomUUID() in " + epoch + ", and claim only a free row: WHERE … AND ("
                        + claimable(table, wording) + ")"
                : onDuplicateKey
                        ? "Give every assignment the same condition, and assign the column that it tests last: " + epoch
                                + " = IF(" + claimable(table, wording) + ", " + nextEpoch + ", " + epoch + ")"
                        : (ClaimWrites.increments(table, write) ? "" : "Also set " + epoch + " = " + nextEpoch + ". ")
                                + (ClaimWrites.hasUnlockedQuery(write)
                                        ? "Add FOR UPDATE to the subquery, which must select only a free row:"
                                        : "Claim only a free row:")
                                + " WHERE … AND (" + claimable(table, wording) + ")";
        Advice advice = table.hasTicket() || onDuplicateKey
                ? Advice.of(fix).keyed("claim", !table.hasTicket())
                : Advice.of(fix)
                        .keyed("claim", ClaimWrites.increments(table, write), ClaimWrites.hasUnlockedQuery(write));
        EpochSubstitute substitute = EpochSubstitute.in(table, write);
        return Diagnostic.of(
                        Rule.UnfencedClaim,
                        "This claim of " + wording.table(table.name()) + " is not fenced because " + reason.text() + "."
                                + substitute.sentence,
                        ClaimWrites.mayEndClaim(table, write)
                                ? advice.append(". If the holder runs it, add AND " + epoch + " = ")
                                        .appendEpoch()
                                        .keyed("or holder")
                                : advice)
                .keyed(reason.key(), substitute);
    }

    /**
     * Returns the SQL condition for a job that may be claimed: it is waiting, or its lease has expired. "Not claimed"
     * would be too broad, because it also matches finished jobs.
     */
    private static String claimable(ClaimTable table, Wording wording) {
        if (!table.hasStatus()) {
            return unleased(table, wording);
        }
        String expired = wording.column(table.statusColumn()) + " IN " + claimedStatuses(table) + " AND "
                + expired(table, wording);
        return wording.column(table.statusColumn()) + " = <the waiting status>"
                + (table.hasLease() ? " OR " + expired : "");
    }

    /**
     * Returns the SQL condition for an expired lease. Unless the lease column is known to hold an expiry time, it may
     * hold the last heartbeat, so the condition subtracts a timeout. That is safe for both kinds of column.
     */
    private static String expired(ClaimTable table, Wording wording) {
        return wording.column(table.leaseColumn())
                + wording.escaped(" < CURRENT_TIMESTAMP")
                + (table.leaseKind() == ClaimTable.LeaseKind.EXPIRY
                        ? ""
                        : wording.mappedTable().isPresent() ? " - <timeout> SECOND" : " - INTERVAL '<timeout>' SECOND");
    }

    /** Returns the statuses of a claimed job as a SQL list, such as {@code ('running', 'paused')}. */
    private static String claimedStatuses(ClaimTable table) {
        return table.claimedStatuses().stream().map(ClaimMessages::literal).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String literal(String status) {
        return status.matches("(?i)true|false|-?\\d+") ? status : "'" + status.replace("'", "''") + "'";
    }

    /** Returns the SQL condition that a job has one of some statuses. */
    public static String statusIn(ClaimTable table, List<String> statuses, Wording wording) {
        String list = statuses.stream().map(ClaimMessages::literal).collect(Collectors.joining(", "));
        return wording.column(table.statusColumn()) + (statuses.size() == 1 ? " = " + list : " IN (" + list + ")");
    }

    /**
     * Returns the SQL condition under which code without a claim may make a write. A release needs a job that is held
     * and expired, because a finished one may have an expired lease too.
     */
    public static String free(ClaimTable table, Write write, Wording wording) {
        return releases(table, write)
                ? statusIn(table, table.claimedStatuses(), wording) + " AND " + expired(table, wording)
                : unheld(table, wording);
    }

    private static boolean releases(ClaimTable table, Write write) {
        return table.hasStatus() && table.hasLease() && ClaimWrites.mayRelease(table, write);
    }

    static String unheld(ClaimTable table, Wording wording) {
        return table.hasStatus()
                ? wording.column(table.statusColumn()) + " NOT IN " + claimedStatuses(table)
                : unleased(table, wording);
    }

    private static String unleased(ClaimTable table, Wording wording) {
        if (!table.hasLease()) {
            return wording.column(table.epochColumn()) + " = <the epoch that was read>";
        }
        return wording.column(table.leaseColumn()) + " IS NULL OR " + expired(table, wording);
    }

    /** What a condition compares instead of an epoch, with the sentence that says why that is not enough. */
    private enum EpochSubstitute {
        NONE(""),
        OWNER(" An owner's name is the same for each of its claims."),
        ATTEMPTS(" An attempt counter cannot order claims unless it is the declared epoch.");

        private final String sentence;

        EpochSubstitute(String sentence) {
            this.sentence = sentence;
        }

        static EpochSubstitute in(ClaimTable table, Write write) {
            List<Tokens> clauses = Condition.partsOf(write);
            if (table.hasTicket()) {
                return NONE;
            } else if (ClaimWrites.mentionsOwner(clauses)) {
                return OWNER;
            }
            return ClaimWrites.mentionsAttempts(clauses) ? ATTEMPTS : NONE;
        }
    }

    /** Reports a claim whose status is missing from the table's declaration. */
    public static Diagnostic undeclaredStatus(ClaimTable table, String status, Wording wording) {
        // The default was not chosen by the user, so the right declaration does not keep it.
        List<String> held = Stream.concat(
                        table.claimedStatuses().stream()
                                .filter(any -> !table.claimedStatuses().equals(List.of("claimed"))),
                        Stream.of(status))
                .toList();
        String quoted = held.stream().collect(Collectors.joining("\", \"", "\"", "\""));
        return Diagnostic.of(
                        Rule.UnfencedClaim,
                        "This claim of " + wording.table(table.name()) + " sets " + wording.column(table.statusColumn())
                                + " to " + status
                                + ", which is not among the claimed statuses " + claimedStatuses(table)
                                + ".",
                        "Declare claimedStatuses = " + (held.size() == 1 ? quoted : "{" + quoted + "}")
                                + " in @ClaimTable, or " + String.join("|", held)
                                + " as the fourth setting of the option claimTables.")
                .fixedBy(FixKind.DECLARE_STATUS)
                .about(List.of(status))
                .keyed("undeclared", status);
    }

    /** Reports a DELETE of a job whose next claim would insert the row again, and so reuse an old epoch. */
    public static Diagnostic restart(ClaimTable table, Wording wording) {
        return Diagnostic.of(
                        Rule.EpochReset,
                        "Deleting this row restarts " + table.name() + "." + wording.column(table.epochColumn())
                                + ", because the next claim inserts a constant epoch.",
                        !table.hasStatus() && !table.hasLease()
                                ? "Keep the row, or take each epoch from a sequence."
                                : "Keep the row and release it with UPDATE " + table.name() + " SET "
                                        + (table.hasStatus()
                                                ? wording.column(table.statusColumn()) + " = <a free status>"
                                                : wording.column(table.leaseColumn())
                                                        + (table.leaseKind() == ClaimTable.LeaseKind.EXPIRY
                                                                ? " = CURRENT_TIMESTAMP"
                                                                : " = NULL"))
                                        + " WHERE …")
                .keyed("restart");
    }

    /** Reports a write that binds {@code what}, a Java value that is not an epoch, to the epoch column. */
    public static Diagnostic storesOther(ClaimTable table, Provenance.Other value, Wording wording) {
        return Diagnostic.of(
                        Rule.UnfencedClaim,
                        "This statement sets " + table.name() + "." + wording.column(table.epochColumn()) + " to "
                                + value.what() + ", so an epoch may be issued twice.",
                        "Leave " + wording.column(table.epochColumn())
                                + " out of the SET list: only a claim changes it.")
                .keyed("stores", value);
    }

    public static Diagnostic claimOutside(ClaimTable table, Optional<InterfaceMethod> method, Wording wording) {
        return Diagnostic.of(
                        Rule.UnfencedClaim,
                        "This statement claims work from " + wording.table(table.name())
                                + " outside a @ClaimStatement method.",
                        method.map(m -> "Annotate " + m.name() + " with @ClaimStatement")
                                        .orElse("Move it into a method annotated @ClaimStatement")
                                + ".")
                .fixedBy(FixKind.MARK_CLAIM)
                .ofKind(FaultKind.UNMARKED_CLAIM)
                .keyed("unmarked");
    }

    /**
     * If the statement {@code hasCallers} in Java, then {@link CallerFixes} adds the fixes for code without a claim.
     */
    public static Diagnostic acknowledgement(
            ClaimTable table, Write write, Reason reason, String nextEpoch, Wording wording, boolean hasCallers) {
        String comparison = wording.column(table.epochColumn()) + " = ";
        String problem = "This write to " + wording.table(table.name())
                + " may change a row that another worker holds because " + reason.text() + ".";
        if (ClaimWrites.discardsRows(write)) {
            return Diagnostic.of(
                            Rule.UnfencedAcknowledgement,
                            problem + " Removing or replacing rows restarts their epochs.",
                            "Update the rows instead.")
                    .keyed(reason.key(), "discards");
        }
        String onlyFree = "AND (" + free(table, write, wording) + ")";
        if (ClaimWrites.isByNonHolder(table, write)) {
            return Diagnostic.of(
                            Rule.UnfencedAcknowledgement,
                            problem,
                            Advice.of("Change only unclaimed rows: " + onlyFree
                                            + (hasCallers
                                                    ? ""
                                                    : ". To stop a running job, also set "
                                                            + ending(table, nextEpoch, wording)
                                                            + " in a method with @NonJobWriter."))
                                    .keyed("only free", releases(table, write)))
                    .keyed(reason.key(), EpochSubstitute.NONE);
        }
        EpochSubstitute substitute = EpochSubstitute.in(table, write);
        return Diagnostic.of(
                        Rule.UnfencedAcknowledgement,
                        problem + substitute.sentence,
                        Advice.of(
                                        ClaimWrites.hasNoCondition(write)
                                                ? "Select the job by key and epoch: WHERE <its key> AND " + comparison
                                                : "Add to its condition: AND " + comparison)
                                .appendEpoch()
                                .keyed("compare", ClaimWrites.hasNoCondition(write)))
                .keyed(reason.key(), substitute);
    }

    /** Reports a write by a {@code @NonJobWriter} that changes a claim without its holder noticing. */
    public static Diagnostic ofNonJobWriter(ClaimTable table, String nextEpoch, Wording wording) {
        return Diagnostic.of(
                        Rule.UnfencedAcknowledgement,
                        "This write of a @NonJobWriter may change a claim in " + wording.table(table.name())
                                + " without its holder noticing.",
                        "Also set " + ending(table, nextEpoch, wording) + ", which stops a running worker.")
                .keyed("unnoticed");
    }

    /**
     * Adds the fix for code without a claim to a statement whose callers are unknown, unless it looks like a worker's.
     */
    public static Diagnostic orUnclaimed(ClaimTable table, Write write, Diagnostic usual, Wording wording) {
        return ClaimWrites.discardsRows(write)
                        || ClaimWrites.isByNonHolder(table, write)
                        || EpochSubstitute.in(table, write) != EpochSubstitute.NONE
                ? usual
                : usual.withAlternative(Advice.of(
                                "-- If its caller has no claim, add instead: AND (" + free(table, write, wording) + ")")
                        .keyed("or unclaimed", releases(table, write)));
    }

    /** Returns the assignment by which code without a claim ends one. */
    public static String ending(ClaimTable table, String nextEpoch, Wording wording) {
        String epoch = wording.column(table.epochColumn());
        return epoch + " = " + (table.hasTicket() ? "NULL" : nextEpoch);
    }

    public static Diagnostic withoutKey(ClaimTable table, Wording wording) {
        return Diagnostic.of(
                        Rule.UnfencedAcknowledgement,
                        "This write to " + wording.table(table.name())
                                + " omits the key, so it may change other workers' rows with the same epoch.",
                        "Add the key to its condition:"
                                + table.declaredKey().stream()
                                        .map(column -> " AND " + wording.column(column) + " = …")
                                        .collect(Collectors.joining()))
                .keyed("no key");
    }

    /** Reports a statement of the holder whose epoch parameter is bound to another value. */
    public static Diagnostic boundToOther(ClaimTable table, Diagnostic general) {
        return general.faultKind() != FaultKind.OTHER_EPOCH
                ? general
                : general.withAdvice(Advice.of(
                                "Bind the " + (table.hasTicket() ? "ticket" : "epoch")
                                        + " that the @ClaimStatement method has returned, and pass it here in a parameter with @FencingEpoch.")
                        .as(FixKind.TAKE_EPOCH));
    }

    /** Adds a second suggestion to a write that code without a claim may make. */
    public static Diagnostic orNonJobWriter(ClaimTable table, Diagnostic diagnostic) {
        return diagnostic.withAlternative(
                Advice.of("-- Or, if no worker runs it, annotate its method with @NonJobWriter(tables = \""
                                + table.name() + "\", reason = \"…\")")
                        .keyed("or operator"));
    }

    /**
     * Adds a second suggestion, for callers without an epoch, if the UPDATE sets a numeric status. {@code SET status =
     * 3} does not show whether the claim's holder completes the job or someone else cancels it.
     */
    public static Diagnostic orCancellation(ClaimTable table, Write write, Diagnostic diagnostic, Wording wording) {
        if (!ClaimWrites.setsNumericStatus(table, write) || ClaimWrites.isByNonHolder(table, write)) {
            return diagnostic;
        }
        String alternative =
                "-- Or, for a caller without an epoch, add only: AND (" + free(table, write, wording) + ")";
        return diagnostic.withAlternative(Advice.of(alternative).keyed("or cancel", releases(table, write)));
    }
}
