package dev.fencing.rule.check;

import dev.fencing.proof.fence.KeptEpoch;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.message.WriteKindNames;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.table.FencedTable;
import dev.fencing.write.Write;
import java.util.Optional;

/** The rules for the statements of a {@code @NonJobWriter}. */
final class NonJobRules {

    private NonJobRules() {}

    static Optional<Diagnostic> check(Write.ToTable write, FencedTable table, WriteContext context) {
        String subject = "This " + WriteKindNames.of(write) + " of a @NonJobWriter ";
        if (WriteKindNames.isDdl(write) && !context.generated()) {
            return Optional.of(Diagnostic.of(
                    Rule.UnfencedWrite,
                    subject + "bypasses the row guards of " + table.name() + ".",
                    "Use DELETE or INSERT."));
        }
        if (!table.hasEpochColumn() || KeptEpoch.holds(write, table)) {
            return Optional.empty();
        }
        String columns = table.epochColumn()
                + table.sequenceColumn().map(name -> " and " + name).orElse("");
        return Optional.of(Diagnostic.of(
                Rule.UnfencedWrite,
                subject + "may change the epoch of " + table.name()
                        + " rows. A lower epoch admits stale workers, and a higher one locks out later claims.",
                "Use an UPDATE or INSERT that names its columns, and leave out " + columns + "."));
    }
}
