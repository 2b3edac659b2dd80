package dev.fencing.sqlrules.check;

import dev.fencing.finding.Rule;
import dev.fencing.sqlrules.message.Diagnostic;
import java.util.Optional;

/**
 * What the rules decide about one write.
 *
 * @param diagnostic the violation; empty if the write is correct
 * @param isReset whether the write is an unfenced UPDATE of only the epoch column; if so, {@link EpochResetRules}
 *     decides whether to report it
 */
record WriteOutcome(Optional<Diagnostic> diagnostic, boolean isReset) {

    static WriteOutcome of(Optional<Diagnostic> diagnostic) {
        return new WriteOutcome(diagnostic, false);
    }

    static WriteOutcome violation(Diagnostic diagnostic) {
        return of(Optional.of(diagnostic));
    }

    /** Whether the write has a violation other than {@code UnfencedInsert}. */
    boolean isRejected() {
        return diagnostic.filter(each -> each.rule() != Rule.UnfencedInsert).isPresent();
    }
}
