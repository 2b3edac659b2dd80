package dev.fencing.sqlrules.fix;

import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Advice;
import dev.fencing.sqlrules.message.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes in words which clauses to add to a dynamic mapper statement. No corrected statement can be shown for it:
 * the statement produces several SQL strings, and none of them need contain all of its optional parts.
 */
final class MapperAdditions {

    private MapperAdditions() {}

    /**
     * Describes what to add to a write to a fenced table, such as "to its SET list: writer_epoch = ?".
     *
     * @return empty if adding clauses is not enough, because existing SQL has to be replaced
     */
    static Optional<Advice> to(
            Write.ToTable write, FencedTable table, Verdict verdict, SqlOrigin origin, Wording wording) {
        String column = table.epochColumn();
        String epoch = epochParameter(write, column, origin, wording);
        boolean conditionIsFenced = verdict instanceof Verdict.NotAdvanced;
        String predicate = Messages.predicate(table, epoch, wording);
        if (verdict instanceof Verdict.NotFromClaim) {
            return Optional.empty();
        }
        if (write instanceof Write.Update update) {
            List<Advice> additions = new ArrayList<>();
            if (!assigns(update.assignments(), column)) {
                additions.add(
                        Advice.of("to its SET list: " + column + " = " + epoch).keyed("set", epoch));
            }
            if (!conditionIsFenced) {
                additions.add(toCondition(update.condition(), predicate));
            }
            return instructions(origin, additions);
        }
        if (write instanceof Write.Delete delete) {
            return instructions(origin, List.of(toCondition(delete.condition(), predicate)));
        }
        boolean plain = write instanceof Write.Insert insert
                && insert.onExisting() instanceof Write.OnExisting.Fails
                && insert.columns().filter(columns -> !columns.contains(column)).isPresent();
        return plain
                ? instructions(
                        origin,
                        List.of(
                                Advice.of("to its columns: " + column),
                                Advice.of("to each row of its values: " + epoch).keyed("values", epoch)))
                : Optional.empty();
    }

    /** Describes the fenced form of an upsert, which on MySQL has no condition to add to. Empty for any other write. */
    static Optional<Advice> toUpsert(Write.ToTable write, FencedTable table, Wording wording) {
        if (!(write instanceof Write.Insert insert && insert.onExisting() instanceof Write.OnExisting.Upsert upsert)) {
            return Optional.empty();
        }
        String column = wording.column(table.epochColumn());
        String name = CandidateFixes.nameOf(write.target());
        String target = StatementLayout.of(write.at()).spelled(name).orElse(name) + ".";
        String isOlder = target + column + wording.escaped(" " + CandidateFixes.operator(table) + " ");
        String addAlias = InsertFixes.hasAmbiguousTarget(insert) ? "Give " + name + " an alias in the query. " : "";
        Advice rows = Advice.of(addAlias + "Insert ").appendEpoch().append(" as " + column + " in each row. ");
        if (upsert instanceof Write.OnExisting.Updates) {
            String incoming = "EXCLUDED." + column;
            return Optional.of(rows.append(
                    "In DO UPDATE, always set " + column + " = " + incoming + ", and require " + isOlder + incoming));
        }
        String incoming = "VALUES(" + column + ")";
        return Optional.of(rows.append("Write each assignment as column = IF(" + isOlder + incoming + ", value, "
                + target + "column), and end with " + column + " = GREATEST(" + target + column + ", " + incoming
                + ")"));
    }

    /**
     * Describes what to add to a write to a claim table: a claim must increment the epoch, and any other write must
     * compare the epoch in its condition.
     */
    static Optional<Advice> to(
            Write.ToTable write,
            ClaimTable table,
            boolean isClaim,
            SqlOrigin origin,
            Wording wording,
            EpochCounters counters,
            String also) {
        String column = table.epochColumn();
        if (isClaim) {
            return write instanceof Write.Update update && !table.hasTicket() && !assigns(update.assignments(), column)
                    ? instructions(
                            origin,
                            List.of(Advice.of("to its SET list: " + column + " = "
                                            + counters.nextValues().getOrDefault(column, column + " + 1"))
                                    .keyed("raise")))
                    : Optional.empty();
        }
        String predicate = column + " = " + epochParameter(write, column, origin, wording) + also;
        return write instanceof Write.UpdateOrDelete change
                ? instructions(origin, List.of(toCondition(change.condition(), predicate)))
                : Optional.empty();
    }

    private static String epochParameter(Write.ToTable write, String epochColumn, SqlOrigin origin, Wording wording) {
        return EpochSpelling.in(write, StatementLayout.of(write.at()), epochColumn, origin, wording).stream()
                .findFirst()
                .orElse(Advice.DEFAULT_EPOCH);
    }

    private static Advice toCondition(Condition condition, String predicate) {
        return Advice.of("to its condition: " + (condition.parts().isEmpty() ? "" : "AND ") + predicate)
                .keyed("where", condition.parts().isEmpty(), predicate);
    }

    private static boolean assigns(List<Assignment> assignments, String column) {
        return assignments.stream().anyMatch(assignment -> assignment.column().equals(column));
    }

    private static Optional<Advice> instructions(SqlOrigin origin, List<Advice> additions) {
        return additions.stream()
                .reduce((first, second) -> first.append(", and ").append(second))
                .map(all -> Advice.of("Outside any " + Messages.dynamicElement(origin.notation()) + ", add ")
                        .append(all)
                        .append("."));
    }
}
