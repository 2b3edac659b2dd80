package dev.fencing.rule.message;

import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableOptions;
import dev.fencing.table.Wording;
import dev.fencing.write.Write;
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

    private static final String IN_REAPER = "-- Or, in a reaper, only add: ";

    private static final String WITHOUT_WORKER = "-- Or, if no worker runs it, annotate its method with ";

    /** Returns the fixes of a finding, if it offers both. */
    public static Optional<CallerFixes> of(Finding finding) {
        return finding.remedy()
                .filter(fix -> finding.fixKind().dependsOnCaller() && fix.contains(WITHOUT_WORKER))
                .map(fix -> {
                    int at = fix.lastIndexOf(WITHOUT_WORKER);
                    return new CallerFixes(
                            fix.substring(0, at).stripTrailing(),
                            fix.substring(at + WITHOUT_WORKER.length()).split("\n", 2)[0],
                            fix.substring(at)
                                    .lines()
                                    .filter(line -> line.startsWith(IN_REAPER))
                                    .map(line -> ONLY_EXPIRED + line.substring(IN_REAPER.length()))
                                    .findFirst());
                });
    }

    /** Adds the fix for an operator, which begins with its annotation. */
    public static Diagnostic offered(Diagnostic ofWorker, Advice ofOperator) {
        return ofWorker.withAlternative(Advice.of(WITHOUT_WORKER).append(ofOperator))
                .fixedBy(FixKind.DEPENDS_ON_CALLER);
    }

    /** Adds the fix for a reaper, if the statement may be one. */
    public static Diagnostic orReaper(Diagnostic usual, ClaimTable table, Write write, Wording wording) {
        return table.hasLease() && ClaimWrites.mayRelease(table, write)
                ? usual.withAlternative(IN_REAPER + "AND (" + ClaimMessages.free(table, write, wording) + ")")
                : usual;
    }

    /** Returns the fix for code whose callers are unknown. */
    public String ofAnyCaller() {
        return ofWorker + "\n" + WITHOUT_WORKER + ofOperator;
    }

    /** Replaces the worker's corrected SQL, which nobody can paste into a query builder. */
    public static Finding inWords(Finding finding, ClaimTable table) {
        return of(finding)
                .filter(any -> finding.fixKind() == FixKind.DEPENDS_ON_CALLER)
                .map(fixes -> finding.withoutEdits()
                        .advising("Let its whole condition require the job's key"
                                + (table.hasStatus() ? ", the held status" : "") + " and an equal "
                                + table.epochColumn() + "."
                                + finding.remedy()
                                        .orElseThrow()
                                        .substring(fixes.ofWorker().length())))
                .orElse(finding);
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
