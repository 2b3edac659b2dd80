package dev.fencing.sqlrules.message;

import dev.fencing.finding.BaselineIdentity;
import dev.fencing.finding.Edit;
import dev.fencing.finding.Evidence;
import dev.fencing.finding.Fault;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Interleaving;
import dev.fencing.finding.Repair;
import dev.fencing.finding.Rule;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A rule violation without its position.
 *
 * @param message names the table, what is missing and why it matters
 * @param advice the corrected statement, or instructions
 * @param edits the source edits that fix it, if they are known
 * @param isSummary whether all violations with this diagnostic are reported together, as one finding
 * @param order the order of statements that shows it, if it depends on others
 * @param key the {@link VariantKey} of the problem, without that of the advice
 * @param subject see {@link Fix#subject}
 */
public record Diagnostic(
        Rule rule,
        String message,
        Advice advice,
        List<Edit> edits,
        boolean isSummary,
        Optional<Interleaving> order,
        String key,
        List<String> subject,
        FaultKind faultKind) {

    public Diagnostic {
        edits = List.copyOf(edits);
    }

    public static Diagnostic of(Rule rule, String message, String advice) {
        return of(rule, message, Advice.of(advice));
    }

    public static Diagnostic of(Rule rule, String message, Advice advice) {
        return new Diagnostic(
                rule, message, advice, List.of(), false, Optional.empty(), "", List.of(), FaultKind.OTHER);
    }

    /** Creates a diagnostic that several violations share, so that they are reported as one finding. */
    public static Diagnostic summary(Rule rule, String message, String advice) {
        return new Diagnostic(
                rule, message, Advice.of(advice), List.of(), true, Optional.empty(), "", List.of(), FaultKind.OTHER);
    }

    /** Returns a copy with other advice and no edits. */
    public Diagnostic withAdvice(Advice other) {
        return new Diagnostic(rule, message, other, List.of(), false, Optional.empty(), key, subject, faultKind);
    }

    /** Adds to the {@link VariantKey}. */
    public Diagnostic keyed(Object... facts) {
        return new Diagnostic(
                rule, message, advice, edits, isSummary, order, key + VariantKey.of(facts), subject, faultKind);
    }

    /**
     * Returns a copy whose advice has a further step on a new line. The copy has no edits, because they would not
     * perform that step.
     */
    public Diagnostic withFurtherStep(Advice step) {
        return withAdvice(advice.appendLine(step));
    }

    /**
     * Returns a copy whose advice also offers an alternative fix, on a new line. The edits still apply the original
     * fix.
     */
    Diagnostic withAlternative(Advice alternative) {
        return withAlternative(Fix.Caller.ANY, alternative);
    }

    Diagnostic withAlternative(Fix.Caller caller, Advice alternative) {
        Advice both = advice.appendLine(caller, alternative);
        return new Diagnostic(rule, message, both, edits, isSummary, order, key, subject, faultKind);
    }

    public Diagnostic fixedBy(FixKind kind) {
        return new Diagnostic(rule, message, advice.as(kind), edits, isSummary, order, key, subject, faultKind);
    }

    public Diagnostic ofKind(FaultKind kind) {
        return new Diagnostic(rule, message, advice, edits, isSummary, order, key, subject, kind);
    }

    /** Returns a copy that shows the corrected statement instead of instructions. */
    public Diagnostic withStatement(String corrected, List<Edit> sourceEdits) {
        Advice statement = Advice.of(corrected).keyed(corrected);
        return new Diagnostic(rule, message, statement, sourceEdits, isSummary, order, key, subject, faultKind);
    }

    public Diagnostic about(List<String> declarations) {
        return new Diagnostic(rule, message, advice, edits, isSummary, order, key, declarations, faultKind);
    }

    Diagnostic shownBy(Interleaving steps) {
        return new Diagnostic(rule, message, advice, edits, isSummary, Optional.of(steps), key, subject, faultKind);
    }

    /** Returns the finding for a range of a file. */
    public Finding at(String path, int start, int end, Optional<TableName> table) {
        return new Finding(
                rule,
                new FileRange(path, start, end),
                new Fault(table.map(TableName::toString), message, faultKind),
                new Repair(advice.in(Language.of(path)).about(subject), advice.kind(), edits),
                Evidence.NONE.withOrder(order),
                BaselineIdentity.ofVariants(VariantKey.of(key, advice.key())));
    }
}
