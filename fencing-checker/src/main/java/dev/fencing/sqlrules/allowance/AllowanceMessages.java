package dev.fencing.sqlrules.allowance;

import dev.fencing.finding.Rule;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.message.Diagnostic;
import java.util.stream.Collectors;

/** The messages about invalid and unused allowances. */
public final class AllowanceMessages {

    private AllowanceMessages() {}

    /** Says why an {@code @UnfencedWriteAllowed} annotation is invalid, and how to correct it. */
    public static String forAnnotation(AllowanceTerms.Defect defect) {
        return switch (defect.kind()) {
            case INVALID_DATE -> "The expiry date '" + defect.value() + "' is not a date. Use the format 2027-03-31.";
            case NO_TABLE -> "The allowance names no table. List the tables that may be written.";
            case UNDECLARED_TABLE ->
                "The allowance names " + defect.value()
                        + ", which is not a fenced or claim table. Correct the name or declare the table.";
            case NO_REASON -> "The allowance has no reason. State why the write is safe.";
            case EXPIRED ->
                "The allowance expired on " + defect.value()
                        + ". Fence the write, or review the allowance and extend it.";
        };
    }

    /** Reports an invalid comment. {@code problem} is a sentence without its full stop. */
    public static Diagnostic invalidComment(String problem, String advice) {
        return Diagnostic.of(Rule.InvalidAllowance, problem + ", so it has no effect.", advice);
    }

    /** Says why a {@code fencing:allow} comment is invalid, as a sentence without its full stop. */
    static String forComment(AllowanceTerms terms, AllowanceTerms.Defect defect) {
        String tables = terms.tables().stream().map(TableName::toString).collect(Collectors.joining(", "));
        return switch (defect.kind()) {
            case INVALID_DATE -> "The allowance has the invalid expiry date \"" + defect.value() + "\"";
            case NO_TABLE -> "The allowance names no table";
            case UNDECLARED_TABLE -> "The allowance names the undeclared table " + defect.value();
            case NO_REASON ->
                "The allowance for " + tables
                        + (terms.reason().isBlank() ? " gives no reason" : " has a placeholder instead of a reason");
            case EXPIRED -> "The allowance for " + tables + " expired on " + defect.value();
        };
    }

    static Diagnostic unusedComment() {
        return Diagnostic.of(
                Rule.UnusedAllowance,
                "This allowance suppresses no finding and could hide a future violation.",
                "Delete the comment.");
    }
}
