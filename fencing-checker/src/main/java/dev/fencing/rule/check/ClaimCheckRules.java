package dev.fencing.rule.check;

import dev.fencing.proof.ProofRules;
import dev.fencing.proof.fence.ClaimCheck;
import dev.fencing.proof.fence.Verdict;
import dev.fencing.rule.Rule;
import dev.fencing.rule.context.EpochBindings;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.message.Messages;
import dev.fencing.rule.message.WriteKindNames;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableOptions;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rules for writes that no epoch predicate can fence: those to transaction-fenced tables, and inserts. */
final class ClaimCheckRules {

    private final Declarations declarations;
    private final SqlOrigin place;
    private final EpochBindings bindings;

    ClaimCheckRules(Declarations declarations, SqlOrigin place, EpochBindings bindings) {
        this.declarations = declarations;
        this.place = place;
        this.bindings = bindings;
    }

    /** Checks a write to a table that is fenced by the transaction. */
    Optional<Diagnostic> transaction(Write.ToTable write, FencedTable table, ProofRules rules) {
        String kind = WriteKindNames.of(write);
        String subject = "This " + kind + " writes " + table.name();
        if (isInTransaction(write)) {
            return WriteKindNames.isDdl(write) && !place.context().generated()
                    ? Optional.of(Diagnostic.of(
                            Rule.UnfencedWrite,
                            subject + " and, on some databases, commits before the claim is checked.",
                            "Use DELETE or INSERT in the fenced transaction."))
                    : Optional.empty();
        }
        ClaimCheck.Result result = ClaimCheck.of(write, rules, declarations);
        if (result instanceof ClaimCheck.Checked checked) {
            return bindings.other(checked.uses()).map(what -> Messages.boundToOther(kind, table.name(), what));
        }
        String problem = result instanceof ClaimCheck.Flawed flawed
                ? ", and its claim check " + flawed.why() + "."
                : " without checking the claim, and is not known to run in a fenced transaction.";
        return Optional.of(Diagnostic.of(
                WriteChecker.isIndirect(write) ? Rule.IndirectWrite : Rule.UnfencedWrite,
                subject + problem,
                fix(write)));
    }

    /** Checks a write whose epoch predicate is proved: a row that does not exist has no epoch to compare. */
    Optional<Diagnostic> insert(Write.ToTable write, FencedTable table, Verdict verdict, ProofRules rules) {
        boolean inserts = write instanceof Write.Insert
                || (write instanceof Write.Merge merge
                        && merge.branches().stream().anyMatch(Write.Branch.Inserts.class::isInstance));
        // Seed data carries no token, and no worker runs a migration's own statements.
        boolean byWorker =
                !(verdict instanceof Verdict.Fenced fenced && fenced.uses().isEmpty())
                        && !(place instanceof SqlOrigin.Migration
                                && write.surroundings().kind() == WriteScope.Kind.SCRIPT);
        if (!inserts || !byWorker || declarations.claims().isEmpty() || isInTransaction(write)) {
            return Optional.empty();
        }
        ClaimCheck.Result result = ClaimCheck.of(write, rules, declarations);
        Optional<String> problem = result instanceof ClaimCheck.Checked checked
                ? bindings.other(checked.uses())
                        .map(what -> "its claim check is bound to " + what + ", not to the claim's epoch")
                : Optional.of(
                        result instanceof ClaimCheck.Flawed flawed
                                ? "its claim check " + flawed.why()
                                : "it does not check the claim");
        return problem.map(why -> Diagnostic.of(
                Rule.UnfencedInsert,
                "A stale worker can add a row to " + table.name() + " with this " + WriteKindNames.of(write) + ": "
                        + why + ".",
                fix(write)));
    }

    /** The body of a routine or trigger runs later, not in the transaction that defines it. */
    private boolean isInTransaction(Write write) {
        return place.context().inFencedTransaction() && write.surroundings().kind() == WriteScope.Kind.SCRIPT;
    }

    private String fix(Write.ToTable write) {
        String handle = "Execute it on tx.connection() of a FencedTransaction";
        if (write instanceof Write.NeverFenced) {
            return WriteKindNames.isDdl(write) ? "Use DELETE or INSERT in a fenced transaction." : handle + ".";
        }
        boolean hasCode =
                place instanceof SqlOrigin.Code code && code.java().method().isEmpty();
        String start = (hasCode ? handle + ", or check" : "Check") + " the claim in the statement"
                + (declarations.claims().isEmpty() ? " and declare the claim table: " : ": ");
        Optional<ClaimTable> claims = declarations.claims().stream().findFirst();
        String epoch = place.placeholder();
        List<String> key = claims.map(ClaimTable::keyColumns).orElse(List.of("id"));
        String job = key.stream()
                .map(column -> column + " = " + epoch.replace("epoch", key.size() == 1 ? "job" : column))
                .collect(Collectors.joining(" AND "));
        String exists = "EXISTS (SELECT 1 FROM "
                + claims.map(table -> table.name().toString()).orElse("jobs") + " WHERE " + job + " AND "
                + claims.map(ClaimTable::epochColumn).orElse(TableOptions.CLAIM_EPOCH_COLUMN) + " = " + epoch
                + " FOR SHARE)";
        if (write instanceof Write.Insert) {
            return start + "INSERT INTO … SELECT … WHERE " + exists;
        }
        return start
                + (write instanceof Write.Merge ? "USING (SELECT … WHERE " + exists + ")" : "WHERE … AND " + exists);
    }
}
