package dev.fencing.rule.message;

import dev.fencing.rule.JavaPlace.InterfaceMethod;
import dev.fencing.rule.Rule;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Wording;
import dev.fencing.write.Write;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The messages and fixes for writes to claim tables. */
public final class ClaimMessages {

    // These patterns guess a statement's purpose from its names and values. They affect only the wording of a finding,
    // never whether it is reported.
    private static final Pattern CANCELS = Pattern.compile("(?i)cancel|abort|revok|kill|pause|suspend|terminat");
    private static final Pattern IDENTITY =
            Pattern.compile("(?i)worker|owner|holder|keeper|^who$|_by$|token|ticket|uuid|nonce|receipt|rand|newid");
    private static final Pattern COUNTER = Pattern.compile("(?i)attempt|tries|retry");

    private ClaimMessages() {}

    public static Diagnostic claim(ClaimTable table, Write write, String why, Wording wording) {
        String epoch = wording.column(table.epochColumn());
        boolean inOrder =
                write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Assigns;
        String fix = inOrder
                ? "Give every assignment the same condition, and assign the column that it tests last: " + epoch
                        + " = IF(" + claimable(table, wording) + ", " + epoch + " + 1, " + epoch + ")"
                : (increments(table, write)
                                ? "Claim only a free row:"
                                : "Increment the epoch and claim only a free row: SET " + epoch + " = " + epoch
                                        + " + 1 …")
                        + " WHERE … AND (" + claimable(table, wording) + ")"
                        + (hasUnlockedQuery(write)
                                ? ". If the subquery already tests that, lock its row instead, as with FOR UPDATE"
                                : "");
        return Diagnostic.of(
                Rule.UnfencedClaim,
                "This claim of " + wording.table(table.name()) + " is not fenced because " + why + "."
                        + noOrder(table, List.of(write.at()), wording),
                mayEndClaim(table, write)
                        ? Advice.of(fix + ". If the holder runs it, add AND " + epoch + " = ")
                                .appendEpoch()
                        : Advice.of(fix));
    }

    private static boolean increments(ClaimTable table, Write write) {
        String increment = "(?i)(\\w+\\.)?" + Pattern.quote(table.epochColumn()) + "\\s*\\+\\s*[1-9]\\d*";
        return write instanceof Write.Update update
                && update.assignments().stream()
                        .anyMatch(each -> each.column().equals(table.epochColumn())
                                && each.value().asWritten().matches(increment));
    }

    private static boolean hasUnlockedQuery(Write write) {
        return condition(write).stream()
                .anyMatch(part -> part.list().stream().anyMatch(token -> token.is("SELECT"))
                        && part.list().stream().noneMatch(token -> token.is("UPDATE") || token.is("UPDLOCK")));
    }

    /**
     * Returns the SQL condition for a job that may be claimed: it is waiting, or its lease has expired. "Not claimed"
     * would be too broad, because it also matches finished jobs.
     */
    private static String claimable(ClaimTable table, Wording wording) {
        if (!table.hasStatus()) {
            return free(table, wording);
        }
        String expired =
                wording.column(table.statusColumn()) + " IN " + claimed(table) + " AND " + expired(table, wording);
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
                + (table.leaseKind() == ClaimTable.LeaseKind.EXPIRY ? "" : " - INTERVAL '<timeout>' SECOND");
    }

    private static String claimed(ClaimTable table) {
        return table.claimedStatuses().stream()
                .map(status -> status.matches("(?i)true|false|-?\\d+") ? status : "'" + status + "'")
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String free(ClaimTable table, Wording wording) {
        String expired = expired(table, wording);
        if (!table.hasStatus()) {
            return wording.column(table.leaseColumn()) + " IS NULL OR " + expired;
        }
        return wording.column(table.statusColumn()) + " NOT IN " + claimed(table)
                + (table.hasLease() ? " OR " + expired : "");
    }

    /**
     * Returns a sentence explaining why an owner name, random ticket or attempt counter cannot replace an epoch. It is
     * empty if the clauses mention none of these.
     */
    private static String noOrder(ClaimTable table, List<Tokens> clauses, Wording wording) {
        String change = ": set " + wording.column(table.epochColumn()) + " = " + wording.column(table.epochColumn())
                + " + 1 in each claim and compare it afterwards.";
        if (mentions(clauses, IDENTITY)) {
            return " An owner name or random ticket cannot order claims" + change;
        }
        return mentions(clauses, COUNTER) ? " An attempt counter that can decrease cannot order claims" + change : "";
    }

    private static boolean mentions(List<Tokens> clauses, Pattern words) {
        return clauses.stream()
                .flatMap(clause -> clause.list().stream())
                .anyMatch(token -> words.matcher(token.value()).find());
    }

    public static Diagnostic restart(ClaimTable table, Wording wording) {
        return Diagnostic.of(
                Rule.EpochReset,
                "Deleting this row restarts " + table.name() + "." + wording.column(table.epochColumn())
                        + ", because the next claim inserts a constant epoch.",
                "Keep the row and release it with UPDATE " + table.name() + " SET "
                        + (table.hasStatus()
                                ? wording.column(table.statusColumn()) + " = <a free status>"
                                : wording.column(table.leaseColumn())
                                        + (table.leaseKind() == ClaimTable.LeaseKind.EXPIRY
                                                ? " = CURRENT_TIMESTAMP"
                                                : " = NULL"))
                        + " WHERE …, or draw every epoch from a sequence.");
    }

    /**
     * Whether the UPDATE sets the status to something other than a string literal, such as a parameter. The statement
     * may then be meant to finish a job rather than to claim it.
     */
    private static boolean mayEndClaim(ClaimTable table, Write write) {
        return write instanceof Write.Update update
                && update.assignments().stream()
                        .filter(each -> each.column().equals(table.statusColumn()))
                        .anyMatch(each -> isGiven(each.value()));
    }

    private static boolean isGiven(Tokens value) {
        return value.list().stream().noneMatch(token -> token.kind() == TokenKind.STRING);
    }

    public static Diagnostic storesOther(ClaimTable table, String what, Wording wording) {
        return Diagnostic.of(
                Rule.UnfencedClaim,
                "This statement sets " + table.name() + "." + wording.column(table.epochColumn()) + " to " + what
                        + ", so an epoch may be issued twice.",
                "Leave " + wording.column(table.epochColumn()) + " out of the SET list: only a claim changes it.");
    }

    public static Diagnostic claimOutside(ClaimTable table, Optional<InterfaceMethod> method, Wording wording) {
        return Diagnostic.of(
                Rule.UnfencedClaim,
                "This statement claims work from " + wording.table(table.name()) + " outside a @ClaimStatement method.",
                method.map(m -> "Annotate " + m.name() + " with @ClaimStatement")
                                .orElse("Move it into a method annotated @ClaimStatement")
                        + ", or call the existing one.");
    }

    public static Diagnostic acknowledgement(ClaimTable table, Write write, String why, Wording wording) {
        String comparison = wording.column(table.epochColumn()) + " = ";
        String problem = "This write to " + wording.table(table.name())
                + " may change a row that another worker holds because " + why + ".";
        if (discardsRows(write)) {
            return Diagnostic.of(
                    Rule.UnfencedAcknowledgement,
                    problem,
                    "Removing or replacing rows restarts their epochs. Keep the rows, and claim or release them with UPDATE.");
        }
        String onlyFree = "AND (" + free(table, wording) + ")";
        if (isFromOutside(table, write)) {
            return Diagnostic.of(
                    Rule.UnfencedAcknowledgement,
                    problem,
                    "Change only unclaimed rows: " + onlyFree
                            + ". To stop a running job, record the request in another table for its worker to read.");
        }
        String noOrder = noOrder(table, condition(write), wording);
        return Diagnostic.of(
                Rule.UnfencedAcknowledgement,
                problem + (noOrder.isEmpty() ? " A caller without a claim can add " + onlyFree + "." : noOrder),
                Advice.of(
                                reachesAll(write)
                                        ? "Select the job by key and epoch: WHERE <its key> AND " + comparison
                                        : "Add to its condition: AND " + comparison)
                        .appendEpoch());
    }

    public static boolean discardsRows(Write write) {
        return write instanceof Write.NeverFenced never
                && (never.kind().contains("TRUNCATE") || never.kind().contains("REPLACE"));
    }

    public static Diagnostic withoutKey(ClaimTable table, Wording wording) {
        return Diagnostic.of(
                Rule.UnfencedAcknowledgement,
                "This write to " + wording.table(table.name())
                        + " omits the key, so it may change other workers' rows with the same epoch.",
                "Add the key to its condition:"
                        + table.declaredKey().stream()
                                .map(column -> " AND " + wording.column(column) + " = …")
                                .collect(Collectors.joining()));
    }

    /**
     * Adds a second suggestion, for callers without an epoch, if the UPDATE sets a numeric status. {@code SET status =
     * 3} does not show whether the claim's holder completes the job or someone else cancels it.
     */
    public static Diagnostic orCancellation(ClaimTable table, Write write, Diagnostic diagnostic, Wording wording) {
        boolean numeric = write instanceof Write.Update update
                && update.assignments().stream()
                        .anyMatch(each -> each.column().equals(table.statusColumn())
                                && each.value().asWritten().matches("-?\\d+"));
        if (!numeric || isFromOutside(table, write)) {
            return diagnostic;
        }
        String alternative = "-- Or, for a caller without an epoch, add only: AND (" + free(table, wording) + ")";
        return diagnostic.withAlternative(alternative);
    }

    /**
     * Whether the statement appears to cancel a job or to release expired leases. The caller of such a statement holds
     * no claim, and so has no epoch.
     */
    public static boolean isFromOutside(ClaimTable table, Write write) {
        List<Tokens> condition = condition(write);
        boolean cancels = write instanceof Write.Update update
                && update.assignments().stream()
                        .anyMatch(each -> CANCELS.matcher(
                                        each.column() + " " + each.value().asWritten())
                                .find());
        Pattern expiry = Pattern.compile("(?i)\\b" + Pattern.quote(table.leaseColumn()) + "\\s*<");
        return !mentions(condition, IDENTITY)
                && (cancels
                        || condition.stream()
                                .anyMatch(
                                        part -> expiry.matcher(part.asWritten()).find()));
    }

    public static List<Tokens> condition(Write write) {
        if (write instanceof Write.Update update) {
            return update.condition().parts();
        }
        return write instanceof Write.Delete delete ? delete.condition().parts() : List.of();
    }

    /**
     * Whether an UPDATE or DELETE has no condition. Adding only an epoch comparison would not fix it, because other
     * workers' jobs can have the same epoch.
     */
    public static boolean reachesAll(Write write) {
        return (write instanceof Write.Update update
                        && update.condition().parts().isEmpty())
                || (write instanceof Write.Delete delete
                        && delete.condition().parts().isEmpty());
    }
}
