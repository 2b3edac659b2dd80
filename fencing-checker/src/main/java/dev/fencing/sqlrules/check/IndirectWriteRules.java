package dev.fencing.sqlrules.check;

import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.classify.SqlStringClassifier;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.Modification;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks a write as one of each {@code Fence.TRANSACTION} table that a foreign key or a trigger passes it on to. */
record IndirectWriteRules(SqlOrigin origin, WriteChecker writes, ClaimCheckRules claimChecks) {

    List<PendingResult> check(
            Step step, Write write, Schema schema, IndirectWriteFinder indirect, Predicate<DeclaredTable> isProtected) {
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
