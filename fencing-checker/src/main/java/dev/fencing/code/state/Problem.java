package dev.fencing.code.state;

import dev.fencing.code.tree.Span;
import dev.fencing.rule.Rule;
import dev.fencing.text.TextExpression;
import java.util.Optional;

/**
 * Something wrong with the code itself rather than with a text in it.
 *
 * @param query what is read there, if it matters which tables it names
 */
public record Problem(
        Rule rule,
        Span at,
        Optional<String> table,
        String message,
        Optional<String> remedy,
        Optional<TextExpression> query) {

    public Problem(Rule rule, Span at, Optional<String> table, String message, Optional<String> remedy) {
        this(rule, at, table, message, remedy, Optional.empty());
    }

    public static Problem resultIgnored(Span at, String method) {
        return new Problem(
                Rule.FencedResultIgnored,
                at,
                Optional.empty(),
                (method.isEmpty() ? "The number of rows" : "The result of " + method)
                        + " says whether the write was fenced out, but is never tested.",
                Optional.of("Return it, or end the execution when no row was written."));
    }
}
