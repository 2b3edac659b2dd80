package dev.fencing.rule;

import dev.fencing.rule.JavaPlace.InterfaceMethod;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.write.Write;
import java.util.Optional;

/** What is said of writes to claim tables: what is wrong, why it matters, what to write instead. */
final class ClaimWords {

    private ClaimWords() {}

    static Fault claim(ClaimTable table, Write write, String why) {
        String epoch = table.epochColumn();
        String held = "AND " + epoch + " = " + Words.TOKEN;
        return Fault.of(
                Rule.UnfencedClaim,
                "This claim of " + table.name() + " is not fenced because " + why
                        + ": two workers could hold the same job under the same epoch.",
                "Count the claim, and take only what nobody holds: SET " + epoch + " = " + epoch
                        + " + 1 … WHERE … AND ("
                        + table.statusColumn() + " = '<a free one>' OR " + table.leaseColumn() + " < CURRENT_TIMESTAMP)"
                        + (mayEndClaim(table, write) ? ". If it is run by whoever holds the job, add " + held : ""));
    }

    /** Whether the status comes from the caller, who may be done with the job. */
    private static boolean mayEndClaim(ClaimTable table, Write write) {
        return write instanceof Write.Update update
                && update.assignments().stream()
                        .filter(each -> each.column().equals(table.statusColumn()))
                        .anyMatch(each -> isGiven(each.value()));
    }

    private static boolean isGiven(Tokens value) {
        return value.list().stream().noneMatch(token -> token.kind() == TokenKind.STRING);
    }

    static Fault storesOther(ClaimTable table, String what) {
        return Fault.of(
                Rule.UnfencedClaim,
                "This statement sets " + table.name() + "." + table.epochColumn() + " to " + what
                        + ", so an epoch may be issued twice.",
                "Leave " + table.epochColumn() + " out of the SET list: only a claim changes it.");
    }

    static Fault claimOutside(ClaimTable table, Optional<InterfaceMethod> method) {
        return Fault.of(
                Rule.UnfencedClaim,
                "This statement claims work from " + table.name() + " outside a @ClaimStatement method.",
                method.map(m -> "Annotate " + m.name() + " with @ClaimStatement")
                                .orElse("Move it into a method annotated @ClaimStatement")
                        + ", or call the one that is there.");
    }

    static Fault acknowledgement(ClaimTable table, Write write, String why) {
        String predicate = table.epochColumn() + " = " + Words.TOKEN;
        return Fault.of(
                Rule.UnfencedAcknowledgement,
                "This write to " + table.name() + " does not prove that the job is still held because " + why
                        + ": a worker that lost its claim would change its successor's." + knownBy(table, write),
                reachesAll(write)
                        ? "Name the job and its epoch: WHERE <its key> AND " + predicate
                        : "Add to its condition: AND " + predicate);
    }

    /** Whether the statement has no condition; the epoch alone would find the jobs of others, who count as it does. */
    static boolean reachesAll(Write write) {
        return (write instanceof Write.Update update
                        && update.condition().parts().isEmpty())
                || (write instanceof Write.Delete delete
                        && delete.condition().parts().isEmpty());
    }

    /** A table that is declared with another status column than it has would show no claims at all. */
    private static String knownBy(ClaimTable table, Write write) {
        boolean usual = !(write instanceof Write.Update update)
                || update.assignments().stream()
                        .anyMatch(each -> each.column().equals(table.statusColumn())
                                || each.column().equals(table.leaseColumn()));
        return usual
                ? ""
                : " (If it claims the job, the declaration of the table is wrong: claims are known by the column "
                        + table.statusColumn() + ", which is not set here.)";
    }
}
