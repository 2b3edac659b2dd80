package dev.fencing.rule.result;

import dev.fencing.rule.Edit;
import dev.fencing.rule.Rule;
import dev.fencing.rule.fix.VerifiedFix;
import java.util.List;
import java.util.Optional;

/**
 * A rule that is broken, in words.
 *
 * @param message which table, what is missing and why it matters
 * @param remedy the text that would fix it
 * @param edits what to change in the source to fix it, where that is known
 */
public record Diagnostic(Rule rule, String message, Optional<String> remedy, List<Edit> edits) {

    public Diagnostic {
        edits = List.copyOf(edits);
    }

    public static Diagnostic of(Rule rule, String message, String remedy) {
        return new Diagnostic(rule, message, remedy.isEmpty() ? Optional.empty() : Optional.of(remedy), List.of());
    }

    /** The same fault, with other advice. */
    public Diagnostic advising(String advice) {
        return new Diagnostic(rule, message, Optional.of(advice), List.of());
    }

    /** The same fault, with what is to be done as well, if anything. */
    public Diagnostic alsoAdvising(Optional<String> more) {
        return more.map(each ->
                        advising(remedy.map(advice -> advice + "\n" + each).orElse(each)))
                .orElse(this);
    }

    /** The same fault, with the statement as it should be in the place of advice. */
    public Diagnostic with(VerifiedFix found) {
        return new Diagnostic(rule, message, Optional.of(found.statement()), found.edits());
    }
}
