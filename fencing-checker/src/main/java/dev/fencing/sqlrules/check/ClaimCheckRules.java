package dev.fencing.sqlrules.check;

import dev.fencing.finding.Rule;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.proof.fence.ClaimCheck;
import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.EpochBindings;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Advice;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.message.WriteKindNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rules for writes that no epoch predicate can fence: inserts, and writes to tables declared with
 * {@code Fence.TRANSACTION}. Such a write must run in a fenced transaction or contain a claim check: a subquery that
 * locks the job's row in the claim table and compares its epoch.
 */
record ClaimCheckRules(Declarations declarations, SqlOrigin origin, EpochBindings bindings) {

    /** Checks a write to a table that is declared with {@code Fence.TRANSACTION} and so has no epoch column. */
    Optional<Diagnostic> transaction(DeclaredWrite write, FencedTable table) {
        return diagnoseTransaction(write, table)
                .map(each -> write.advisor(origin).adapt(each, table.name()));
    }

    private Optional<Diagnostic> diagnoseTransaction(DeclaredWrite declared, FencedTable table) {
        Write.ToTable write = declared.write();
        String kind = WriteKindNames.of(write);
        String subject = "This " + kind + " writes " + declared.tableInMessages();
        if (isInTransaction(declared)) {
            return WriteKindNames.isDdl(write) && !origin.context().generated()
                    ? Optional.of(Diagnostic.of(
                                    Rule.UnfencedWrite,
                                    subject + " and, on some databases, commits before the claim is checked.",
                                    "Use DELETE or INSERT in the fenced transaction.")
                            .keyed("ddl", kind))
                    : Optional.empty();
        }
        ClaimCheck.Result result =
                ClaimCheck.of(declared.step().statement().tokens(), write, declared.proofRules(), declarations);
        if (result instanceof ClaimCheck.Checked checked) {
            return bindings.other(checked.uses())
                    .map(value -> Messages.boundToOther(kind, table.name(), value, declared.wording()));
        }
        String problem = result instanceof ClaimCheck.Flawed flawed
                ? ", and its claim check " + flawed.why().text() + "."
                : " without checking the claim, and is not known to run in a fenced transaction.";
        boolean usesRuntime = declarations.claims().isEmpty();
        boolean isRoutine = write.writeScope().kind() == WriteScope.Kind.ROUTINE;
        Advice advice = usesRuntime && isRoutine && !hasCheck(result)
                ? Messages.ofRoutine(origin, table.name())
                : advice(write, result, usesRuntime);
        return Optional.of(Diagnostic.of(
                        declared.isIndirect() ? Rule.IndirectWrite : Rule.UnfencedWrite, subject + problem, advice)
                .keyed(kind, flawOf(result).key()));
    }

    /**
     * Reports {@code UnfencedInsert} for a write that passed the other checks but can insert rows. A new row has no
     * stored epoch to compare, so the write must run in a fenced transaction or check the claim table itself.
     */
    Optional<Diagnostic> insert(DeclaredWrite declared, Verdict verdict) {
        Write.ToTable write = declared.write();
        boolean inserts = write instanceof Write.Insert
                || (write instanceof Write.Merge merge
                        && merge.branches().stream().anyMatch(Write.Branch.Inserts.class::isInstance));
        // Only a worker can be stale, so skip the inserts that no worker runs: seed data, which has no epoch parameter,
        // and statements that a migration executes directly.
        boolean byWorker =
                !(verdict instanceof Verdict.Fenced fenced && fenced.uses().isEmpty())
                        && !(origin instanceof SqlOrigin.Migration && declared.isTopLevel());
        if (!inserts || !byWorker || isInTransaction(declared)) {
            return Optional.empty();
        }
        ClaimCheck.Result result =
                ClaimCheck.of(declared.step().statement().tokens(), write, declared.proofRules(), declarations);
        Optional<Reason> problem = result instanceof ClaimCheck.Checked checked
                ? bindings.other(checked.uses())
                        .map(value -> Reason.Kind.BOUND_TO_OTHER.saying(
                                "its claim check is bound to " + value.what() + ", not to the claim's epoch",
                                value.toString()))
                : Optional.of(flawOf(result));
        return problem.filter(any -> declarations.claims().isEmpty()
                        || !declared.isTopLevel()
                        || !origin.context().values().commitWithCheck())
                .map(reason -> Diagnostic.of(
                                Rule.UnfencedInsert,
                                "A stale worker can add a row to " + declared.tableInMessages() + " with this "
                                        + WriteKindNames.of(write) + ": " + reason.text() + ".",
                                declarations.claims().isEmpty() && !hasCheck(result)
                                        ? Advice.of("Declare " + Messages.otherFence(declared.tableInMessages())
                                                + ", if that table is in the job's database.")
                                        : advice(write, result, false))
                        .keyed(WriteKindNames.of(write), reason.key()));
    }

    private static boolean hasCheck(ClaimCheck.Result result) {
        return result instanceof ClaimCheck.Flawed || result instanceof ClaimCheck.Checked;
    }

    private static Reason flawOf(ClaimCheck.Result result) {
        return result instanceof ClaimCheck.Flawed flawed
                ? new Reason(
                        flawed.why().kind(),
                        flawed.why().details(),
                        "its claim check " + flawed.why().text())
                : Reason.Kind.NO_CLAIM_CHECK.saying("it does not check the claim");
    }

    /**
     * Whether the write runs in a fenced transaction. A write in the body of a routine or trigger does not count: it
     * runs later, not in the transaction that defines it.
     */
    private boolean isInTransaction(DeclaredWrite write) {
        return origin.context().inFencedTransaction() && write.isTopLevel();
    }

    /** @param usesRuntime whether the declarations show that the runtime's transactions are the table's fence */
    private Advice advice(Write.ToTable write, ClaimCheck.Result result, boolean usesRuntime) {
        String useTransaction = "Execute it on tx.connection() of a FencedTransaction";
        if (write instanceof Write.NeverFenced) {
            return Advice.of(
                    WriteKindNames.isDdl(write)
                            ? "Use DELETE or INSERT in a fenced transaction."
                            : useTransaction + ".");
        }
        boolean hasCheck = hasCheck(result);
        if (usesRuntime && !hasCheck) {
            boolean hasCode = origin instanceof SqlOrigin.Code code
                    && code.java().method().isEmpty();
            return Advice.of(hasCode ? useTransaction + "." : "Run it in a @FencedJob method.");
        }
        String start = (hasCheck ? "Write the claim check like this" : "Check the claim in the statement")
                + (declarations.claims().isEmpty() ? " and declare the claim table: " : ": ");
        Optional<ClaimTable> claims = declarations.claims().stream().findFirst();

        Wording wording = claims.map(table -> origin.wording(table.name())).orElse(Wording.PLAIN);
        List<String> key = claims.map(ClaimTable::keyColumns).orElse(List.of("id"));
        String job = key.stream()
                .map(column -> wording.column(column) + " = " + origin.parameter(key.size() == 1 ? "job" : column))
                .collect(Collectors.joining(" AND "));
        String exists = "EXISTS (SELECT 1 FROM "
                + claims.map(table -> table.name().toString()).orElse("jobs") + " WHERE " + job + " AND "
                + wording.column(claims.map(ClaimTable::epochColumn).orElse(TableOptions.CLAIM_EPOCH_COLUMN)) + " = ";
        boolean merge = write instanceof Write.Merge;
        String clause = write instanceof Write.Insert
                ? "INSERT INTO … SELECT … WHERE "
                : merge ? "USING (SELECT … WHERE " : "WHERE … AND ";
        return Advice.of(start + clause + exists)
                .appendEpoch()
                .append(" FOR SHARE)" + (merge ? ")" : ""))
                .withEpoch(origin.placeholder());
    }
}
