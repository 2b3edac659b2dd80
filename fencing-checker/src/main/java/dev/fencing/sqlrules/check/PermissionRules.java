package dev.fencing.sqlrules.check;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import java.util.Optional;

/** Checks that Java code writes a fenced table only in a matching {@code @FencedWrite} method. */
final class PermissionRules {

    private PermissionRules() {}

    static Optional<Diagnostic> check(SqlOrigin origin, String kind, FencedTable table) {
        if (!(origin instanceof SqlOrigin.Code code)) {
            return Optional.empty();
        }
        if (!(code.java().permission() instanceof Permission.FencedWrite fenced)) {
            return Optional.of(Messages.outsideFencedWrite(kind, table, code));
        }
        if (!fenced.tables().isEmpty() && fenced.tables().stream().noneMatch(table.name()::matches)) {
            return Optional.of(Messages.tableNotPermitted(kind, table, code));
        }
        return table.repository()
                .filter(name ->
                        !name.replace('$', '.').equals(fenced.className().replace('$', '.')))
                .map(name -> Messages.outsideRepository(kind, table, name, origin.wording(table.name())));
    }
}
