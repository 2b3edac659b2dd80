package dev.fencing.sqlrules.check;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.proof.fence.KeptEpoch;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.InsertColumns;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.Optional;

/** The rules for the statements of a {@code @NonJobWriter}. */
final class NonJobRules {

    private NonJobRules() {}

    static Optional<Diagnostic> check(DeclaredWrite declared, FencedTable table, WriteContext context) {
        Write.ToTable write = InsertColumns.resolve(declared.write(), declared.schema(), declared.dialect());
        String subject = "This " + WriteKindNames.of(write) + " of a @NonJobWriter ";
        if (WriteKindNames.isDdl(write) && !context.generated()) {
            return Optional.of(Diagnostic.of(
                            Rule.UnfencedWrite,
                            subject + "bypasses the row guards of " + declared.tableInMessages() + ".",
                            "Use DELETE or INSERT.")
                    .keyed("ddl", WriteKindNames.of(write)));
        }
        if (!table.hasEpochColumn() || KeptEpoch.holds(write, table)) {
            return Optional.empty();
        }
        Wording wording = declared.wording();
        String columns = wording.column(table.epochColumn())
                + table.sequenceColumn()
                        .map(name -> " and " + wording.column(name))
                        .orElse("");
        return Optional.of(Diagnostic.of(
                        Rule.UnfencedWrite,
                        subject + "may change the epoch of " + declared.tableInMessages()
                                + " rows. A lower epoch admits stale workers, and a higher one locks out later claims.",
                        "Use an UPDATE or INSERT that names its columns, and leave out " + columns + ".")
                .keyed("changes epoch", WriteKindNames.of(write)));
    }

    /**
     * Changes the status of a {@code @NonJobWriter}'s accepted writes from fenced to allowed. They have no claim, so
     * the report must not call them fenced.
     */
    static CheckResult markAllowed(CheckResult result, WriteContext context) {
        return context.nonJobTables().isEmpty()
                ? result
                : ResultFilters.map(result, finding -> finding, site -> markAllowed(site, context));
    }

    private static WriteSite markAllowed(WriteSite site, WriteContext context) {
        if (site.status() != WriteSite.Status.FENCED) {
            return site;
        }
        return context.nonJobReason(TableName.parse(site.table()).orElseGet(() -> TableName.of(site.table())))
                .map(site::ofNonJobWriter)
                .orElse(site);
    }
}
