package dev.fencing.sqlrules.message;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import java.util.Optional;

/**
 * The two fixes for a statement that changes a job without comparing its epoch. The SQL does not show whether a worker
 * or an operator runs it, so its finding offers both, and the Java analysis keeps the one that fits the callers.
 *
 * @param ofWorker the usual fix
 * @param ofOperator the annotation, and the steps that go with it
 * @param ofReaper the fix for a reaper, if the statement may be one
 */
public record CallerFixes(String ofWorker, String ofOperator, Optional<String> ofReaper) {

    public static final String ONLY_EXPIRED = "Take only expired jobs: ";

    /** Returns the fixes of a finding, if it offers both. */
    public static Optional<CallerFixes> of(Finding finding) {
        if (!finding.fixKind().dependsOnCaller()) {
            return Optional.empty();
        }
        Fix fix = finding.fix();
        Optional<String> ofReaper = fix.partFor(Fix.Caller.REAPER).map(ONLY_EXPIRED::concat);
        return fix.partFor(Fix.Caller.OPERATOR)
                .map(ofOperator -> new CallerFixes(fix.usual().text().stripTrailing(), ofOperator, ofReaper));
    }

    /** Adds the fix for an operator, which begins with its annotation. */
    public static Diagnostic offered(Diagnostic ofWorker, Advice ofOperator) {
        return ofWorker.withAlternative(Fix.Caller.OPERATOR, ofOperator).fixedBy(FixKind.DEPENDS_ON_CALLER);
    }

    /** Adds the fix for a reaper, if the statement may be one. */
    public static Diagnostic orReaper(Diagnostic usual, ClaimTable table, Write write, Wording wording) {
        return table.hasLease() && ClaimWrites.mayRelease(table, write)
                ? usual.withAlternative(
                        Fix.Caller.REAPER, Advice.of("AND (" + ClaimMessages.free(table, write, wording) + ")"))
                : usual;
    }

    /** Returns the fix for code whose callers are unknown. */
    public Fix ofAnyCaller() {
        return Fix.of(ofWorker).and(Fix.Caller.OPERATOR, ofOperator);
    }

    /** Replaces the worker's corrected SQL, which nobody can paste into a query builder. */
    public static Finding inWords(Finding finding, ClaimTable table) {
        if (finding.fixKind() != FixKind.DEPENDS_ON_CALLER || of(finding).isEmpty()) {
            return finding;
        }
        String words = "Let its whole condition require the job's key" + (table.hasStatus() ? ", the held status" : "")
                + " and an equal " + table.epochColumn() + ".";
        return finding.withFix(finding.fixKind(), finding.fix().withUsual(words));
    }

    /** Returns the fix for code that resets the epoch, as a retry does to a count of attempts. */
    public static String forReset(ClaimTable table, Wording wording) {
        String epoch = wording.column(table.epochColumn());
        String own = table.epochColumn().equals(TableOptions.CLAIM_EPOCH_COLUMN)
                ? "claim_epoch"
                : TableOptions.CLAIM_EPOCH_COLUMN;
        return "Do not reset " + epoch
                + ". If it also counts attempts, give the epoch a column of its own, and declare, raise and compare that: ALTER TABLE "
                + wording.table(table.name()) + " ADD COLUMN " + own + " BIGINT NOT NULL DEFAULT 0";
    }
}
