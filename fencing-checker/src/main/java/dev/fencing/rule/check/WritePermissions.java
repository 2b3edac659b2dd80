package dev.fencing.rule.check;

import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.message.Messages;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.table.FencedTable;
import java.util.Optional;

/** Checks that Java code writes a fenced table only in a matching {@code @FencedWrite} method. */
final class WritePermissions {

    private WritePermissions() {}

    static Optional<Diagnostic> check(SqlOrigin place, String kind, FencedTable table) {
        if (!(place instanceof SqlOrigin.Code code)) {
            return Optional.empty();
        }
        if (!(code.java().permission() instanceof Permission.FencedWrite fenced)) {
            Diagnostic fault = Messages.outside(kind, table, code);
            return Optional.of(
                    table.hasEpochColumn() || code.java().method().isPresent()
                            ? fault
                            : fault.advising(
                                    "Move it into a @FencedWrite(\"" + table.name() + "\") method"
                                            + table.repository()
                                                    .map(name -> " of " + name)
                                                    .orElse("")
                                            + " that takes a FencedTransaction. If no job runs this code, declare it with @NonJobWriter."));
        }
        if (!fenced.tables().isEmpty() && fenced.tables().stream().noneMatch(table.name()::matches)) {
            return Optional.of(Messages.otherTables(kind, table, code));
        }
        return table.repository()
                .filter(name ->
                        !name.replace('$', '.').equals(fenced.className().replace('$', '.')))
                .map(name -> Messages.otherClass(kind, table, name));
    }
}
