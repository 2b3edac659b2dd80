package dev.fencing.rule.check;

import dev.fencing.rule.Indirection;
import dev.fencing.rule.Rule;
import dev.fencing.rule.classify.SqlStringClassifier;
import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.IndirectWrites;
import dev.fencing.rule.context.Modification;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.context.WrittenTable;
import dev.fencing.rule.message.Diagnostic;
import dev.fencing.rule.parse.ParsedScript.Step;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.schema.Schema;
import dev.fencing.table.FencedTable;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks a write as one of each {@code Fence.TRANSACTION} table that a foreign key or a trigger passes it on to. */
record IndirectWriteRules(SqlOrigin origin, WriteChecker writes, ClaimCheckRules claimChecks) {

    List<PendingResult> check(
            Step step, Write write, Schema schema, IndirectWrites indirect, Predicate<DeclaredTable> isProtected) {
        // The write of a trigger is followed from the statement that fires it. The SQL of a library is only a
        // placeholder, and the Java analysis knows what the call does.
        if (indirect.isEmpty()
                || write.writeScope().isTriggered()
                || origin.context().generated()
                || !(write instanceof Write.ToTable toTable)
                || !(toTable.target().name() instanceof Target.Name.Known target)
                || !indirect.names().contains(target.table().name())
                || (!origin.isKnownSql() && SqlStringClassifier.isEnglish(toTable))) {
            return List.of();
        }
        List<PendingResult> results = new ArrayList<>();
        indirect.of(target.table(), Modification.of(toTable)).forEach((table, how) -> {
            DeclaredTable declared = new DeclaredTable.Fenced(table);
            if (isProtected.test(declared)) {
                WrittenTable written = new WrittenTable(declared, table.name(), Optional.empty());
                DeclaredWrite asChild =
                        new DeclaredWrite(step, toTable, written, schema, writes.proofRules(step, write));
                results.add(PendingResult.ofWrite(step, write, List.of(table.name()), check(asChild, table, how))
                        .through(how));
            }
        });
        return results;
    }

    private Optional<Diagnostic> check(DeclaredWrite write, FencedTable table, Indirection how) {
        if (write.isTopLevel() && origin.context().nonJobReason(table.name()).isPresent()) {
            return Optional.empty();
        }
        return claimChecks
                .transaction(write, table)
                .map(each -> Diagnostic.of(Rule.IndirectWrite, each.message() + " " + how.explanation(), each.advice())
                        .keyed(each.key(), how.links()));
    }
}
