package dev.fencing.java.syntax.cfg;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Moves a condition from a variable into the {@code if} that follows it, so that each of its operands gets a branch of
 * its own.
 *
 * <pre>{@code
 * boolean lost = strict && count == 0;
 * if (lost) throw new LostClaim();   // tests the count only if strict is set
 * }</pre>
 */
final class NamedConditions {

    private NamedConditions() {}

    /** Returns the statements of a block, without the variables that only name such a condition. */
    static List<Statement> inlined(Statement.Block block) {
        List<Statement> result = new ArrayList<>();
        Map<String, Integer> uses = new HashMap<>();
        for (Statement each : block.statements()) {
            int last = result.size() - 1;
            if (last >= 0
                    && each instanceof Statement.If branch
                    && result.get(last) instanceof Statement.Local local
                    && local.initializer().filter(NamedConditions::isMoved).isPresent()) {
                if (uses.isEmpty()) {
                    Trees.find(block, Expression.Name.class).forEach(name -> uses.merge(name.name(), 1, Integer::sum));
                }
                Optional<Expression> condition = substituted(branch.condition(), local);
                if (condition.isPresent() && uses.getOrDefault(local.name(), 0) == 1) {
                    result.set(
                            last,
                            new Statement.If(
                                    new Span(local.span().start(), branch.span().end()),
                                    condition.get(),
                                    branch.then(),
                                    branch.otherwise()));
                    continue;
                }
            }
            result.add(each);
        }
        return result;
    }

    /** The analyses follow any other value through its variable. */
    private static boolean isMoved(Expression value) {
        return !Trees.nameOf(value).isEmpty()
                || (value instanceof Expression.Operation test
                        && (test.operator().equals("&&") || test.operator().equals("||")));
    }

    private static Optional<Expression> substituted(Expression condition, Statement.Local variable) {
        if (condition instanceof Expression.Operation not && not.operator().equals("!")) {
            return substituted(not.operands().get(0), variable)
                    .map(each -> new Expression.Operation(each.span(), "!", List.of(each)));
        }
        return variable.initializer()
                .filter(any ->
                        condition instanceof Expression.Name name && name.name().equals(variable.name()));
    }
}
