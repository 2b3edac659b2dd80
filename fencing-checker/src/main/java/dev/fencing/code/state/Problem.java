package dev.fencing.code.state;

import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.text.TextExpression;
import java.util.Optional;

/**
 * A finding about Java code rather than SQL. If it has a {@code query}, it applies only if that may read a protected
 * table.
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

    public Problem(Rule rule, Span at, String message, String fix) {
        this(rule, at, Optional.empty(), message, Optional.of(fix));
    }

    public static Problem resultIgnored(Span at, String method) {
        return new Problem(
                Rule.FencedResultIgnored,
                at,
                Optional.empty(),
                (method.isEmpty() ? "The update count" : "The result of '" + method + "'")
                        + " is not reliably tested, so a rejected write can go unnoticed.",
                Optional.of("Return it, or stop the job when no row was written."
                        + " An assert, or a test after the value is overwritten, does not count."));
    }

    public Finding in(SourceFile file) {
        return new Finding(rule, file.path(), at.start(), at.end(), table, message, remedy);
    }
}
