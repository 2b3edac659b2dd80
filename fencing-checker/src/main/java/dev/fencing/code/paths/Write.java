package dev.fencing.code.paths;

import dev.fencing.code.tree.Expression;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import java.util.Optional;

/**
 * A write that does not fence itself, and is therefore judged by the paths that lead to it.
 *
 * @param rule the rule under which a bad path is reported
 * @param subject how a message about the write begins, such as "This UPDATE writes"
 * @param site its entry for the report, unless it has one already
 * @param ofStatement what the SQL engine reports if no job fences the statement
 */
public record Write(
        Expression at,
        Reach reach,
        Rule rule,
        String subject,
        Optional<WriteSite> site,
        Optional<Finding> ofStatement) {

    /** Creates a write that is not listed in the report here. */
    public Write(Expression at, Reach reach) {
        this(
                at,
                reach,
                Rule.UnfencedWrite,
                at instanceof Expression.Call ? "This call writes" : "This method writes",
                Optional.empty(),
                Optional.empty());
    }
}
