package dev.fencing.sqlrules.check;

import dev.fencing.finding.CheckResult;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules for SQL that is partly computed at run time: {@code UnverifiableWrite} for an unknown table name, and
 * {@code UnverifiableSql} for an unknown statement.
 */
record UnknownTargetRules(DeclaredTables tables, SqlOrigin origin) {

    /** Reports a write without a constant table name if it may reach a protected table. */
    Optional<PendingResult> check(Step step, Write write, Predicate<DeclaredTable> isProtected) {
        if (write instanceof Write.ToTable toTable && toTable.target().name() instanceof Target.Name.Partial partial) {
            List<TableName> candidates = tables.possible(partial).stream()
                    .filter(isProtected)
                    .map(DeclaredTable::name)
                    .distinct()
                    .toList();
            if (candidates.isEmpty()) {
                return Optional.empty();
            }
            Diagnostic diagnostic = Messages.unverifiable(WriteKindNames.of(toTable), candidates, origin);
            return Optional.of(PendingResult.ofWrite(step, write, candidates, Optional.of(diagnostic)));
        }
        return origin.isKnownSql() && tables.all().stream().anyMatch(isProtected)
                ? Optional.of(PendingResult.ofWrite(step, write, List.of(), Optional.of(Messages.unknownSql())))
                : Optional.empty();
    }

    /** Reports an executed Java string whose first word is computed at run time. */
    static CheckResult unknownVerb(String path, SqlText text) {
        String stripped = text.text().strip();
        if (stripped.isEmpty() || stripped.charAt(0) != SqlText.HOLE) {
            return CheckResult.empty();
        }
        int start = text.sourceOffset(0);
        return new CheckResult(List.of(Messages.unknownSql().at(path, start, start, Optional.empty())), List.of());
    }
}
