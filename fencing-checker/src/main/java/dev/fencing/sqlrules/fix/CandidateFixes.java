package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.fence.Verdict;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.FencedTable.Comparison;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.ClaimWrites;
import dev.fencing.sqlrules.message.MisplacedOr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Generates candidate fixes, which add the epoch predicate to a write and make it store the epoch. Each candidate is a
 * guess at the author's intention; {@link VerifiedFix} keeps the first that the proof accepts.
 *
 * @param qualified whether columns must be qualified with the table's alias, as in JPQL
 */
record CandidateFixes(EpochClauses clauses, Dialect dialect, boolean qualified) {

    /** Returns the candidates for a write to a fenced table. */
    static List<List<Edit>> of(
            Write.ToTable write, FencedTable table, Verdict verdict, SqlOrigin origin, Dialect dialect) {
        if (!VerifiedFix.mayBeShown(write)) {
            return List.of();
        }
        StatementLayout layout = StatementLayout.of(write.at());

        Optional<Tokens> wrongEpoch =
                verdict instanceof Verdict.NotFromClaim other ? Optional.of(other.value()) : Optional.empty();
        CandidateFixes fixes = new CandidateFixes(
                new EpochClauses(layout, table.epochColumn(), operator(table), wrongEpoch),
                dialect,
                origin.qualifiesColumns());
        boolean conditionIsFenced = verdict instanceof Verdict.NotAdvanced;
        List<List<Edit>> candidates = new ArrayList<>();
        for (String epoch : EpochSpelling.in(write, layout, table.epochColumn(), origin, Wording.PLAIN)) {
            candidates.addAll(fixes.candidates(write, epoch, conditionIsFenced));
        }
        return candidates;
    }

    /**
     * Returns the candidates for a write to a claim table. They make a claim increment the epoch, and make any other
     * write compare the epoch in its condition.
     *
     * @param statement the whole statement that contains the write
     * @param also the text that follows the comparison of the epoch
     */
    static List<List<Edit>> of(
            Write.ToTable write,
            Tokens statement,
            ClaimTable table,
            boolean isClaim,
            SqlOrigin origin,
            Dialect dialect,
            EpochCounters counters,
            String also) {
        if (!VerifiedFix.mayBeShown(write)) {
            return List.of();
        }
        StatementLayout layout = StatementLayout.of(write.at());
        EpochClauses clauses = new EpochClauses(layout, table.epochColumn(), "=", Optional.empty());
        CandidateFixes fixes = new CandidateFixes(clauses, dialect, origin.qualifiesColumns());
        List<String> spellings = EpochSpelling.in(write, layout, table.epochColumn(), origin, Wording.PLAIN);
        if (isClaim && table.hasTicket()) {
            // The code has to make the ticket and keep it, which no edit of the statement achieves.
            return List.of();
        }
        if (isClaim) {
            String epoch = spellings.stream().findFirst().orElse(origin.placeholder());
            return new ClaimFixes(
                            clauses,
                            dialect,
                            statement,
                            Optional.ofNullable(counters.nextValues().get(table.epochColumn())))
                    .candidates(write, epoch);
        }
        if (ClaimWrites.hasNoCondition(write)) {
            return List.of();
        }
        List<List<Edit>> candidates = new ArrayList<>();
        for (String epoch : spellings) {
            candidates.addAll(fixes.withPredicate(write, epoch + also));
        }
        return candidates;
    }

    /**
     * Returns the candidates that fence the write with the parameter {@code epoch}.
     *
     * @param conditionIsFenced whether the write's condition already compares the epoch correctly
     */
    private List<List<Edit>> candidates(Write.ToTable write, String epoch, boolean conditionIsFenced) {
        if (write instanceof Write.Update update) {
            List<List<Edit>> conditions = conditionIsFenced ? EpochClauses.NO_CHANGE : withPredicate(write, epoch);
            // MySQL can assign to a joined table too, which may have its own epoch. PostgreSQL allows no qualifier.
            boolean joinsTargets = !update.others().isEmpty()
                    && clauses.layout().indexesOf("FROM").isEmpty();
            String stored = joinsTargets ? column(write, update.others()) : clauses.epochColumn();
            return EpochClauses.combine(clauses.stores(update.assignments(), stored, epoch), conditions);
        }
        if (write instanceof Write.Delete) {
            return withPredicate(write, epoch);
        }
        if (write instanceof Write.Insert insert) {
            return new InsertFixes(clauses, insert).candidates(epoch, conditionIsFenced);
        }
        return write instanceof Write.Merge merge
                ? new MergeFixes(clauses, merge, dialect).candidates(epoch)
                : List.of();
    }

    /** Returns the candidates that make the condition of an UPDATE or DELETE compare the epoch. */
    private List<List<Edit>> withPredicate(Write.ToTable write, String epoch) {
        if (!(write instanceof Write.UpdateOrDelete change)) {
            return List.of();
        }
        if (new MisplacedOr(clauses.epochColumn()).isIn(write)) {
            if (write.writeScope().kind() != WriteScope.Kind.SCRIPT) {
                // A name may be a variable that bypasses the fence, and would match no row after an AND.
                return List.of();
            }
            return change.condition().parts().stream()
                    .filter(part -> clauses.layout().precedes("WHERE", part))
                    .flatMap(where -> clauses.withoutOr(where).stream())
                    .toList();
        }
        OptionalInt whereOffset = OptionalInt.empty();
        if (canAddWhere(change.others())) {
            whereOffset = write instanceof Write.Update update
                    ? clauses.whereOffsetAfter(update.assignments())
                    : whereOffsetAfter(write.target());
        }
        return clauses.withEpochPredicate(change.condition(), whereOffset, column(write, change.others()), epoch);
    }

    /** Whether a fix may insert a new WHERE clause: the statement has none yet, and uses no table except its target. */
    private boolean canAddWhere(List<TableReference> others) {
        return others.isEmpty() && clauses.layout().indexesOf("WHERE").isEmpty();
    }

    private String column(Write.ToTable write, List<TableReference> others) {
        boolean alone =
                others.isEmpty() && !(qualified && write.target().alias().isPresent());
        return alone ? clauses.epochColumn() : clauses.column(nameOf(write.target()));
    }

    /** Returns the name by which the statement refers to its target: the alias, or else the table name. */
    static String nameOf(Target target) {
        Tokens written = target.written();
        return target.alias().orElse(written.get(written.size() - 1).value());
    }

    static String operator(FencedTable table) {
        return table.comparison() == Comparison.STRICT ? "<" : "<=";
    }

    private OptionalInt whereOffsetAfter(Target target) {
        StatementLayout layout = clauses.layout();
        int next = layout.indexAt(target.written().end());
        if (target.alias().isPresent()) {
            next += layout.tokens().is(next, "AS") ? 2 : 1;
        }
        int end = layout.endBefore(next);
        return layout.endsBeforeWhere(end) ? OptionalInt.of(end) : OptionalInt.empty();
    }
}
