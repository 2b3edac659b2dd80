package dev.fencing.java.syntax.scope;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Relates positions in a member to its branches. */
public final class BranchPositions {

    private BranchPositions() {}

    /** Whether two positions are in different branches of one {@code if} or {@code switch}. */
    public static boolean areAlternatives(BodySyntax syntax, Span first, Span second) {
        boolean areThenAndElse = syntax.nodes(Statement.If.class)
                .anyMatch(each -> each.then().span().contains(first)
                        && each.otherwise()
                                .filter(other -> other.span().contains(second))
                                .isPresent());
        if (areThenAndElse) {
            return true;
        }
        Predicate<Statement> hasEither =
                code -> code.span().contains(first) || code.span().contains(second);
        return Stream.concat(
                        syntax.nodes(Statement.Choose.class).map(Statement.Choose::cases),
                        syntax.nodes(Expression.Switch.class).map(Expression.Switch::cases))
                .anyMatch(cases -> cases.stream()
                                .filter(each -> each.body().stream().anyMatch(hasEither))
                                .count()
                        > 1);
    }

    /** Whether a branch or an earlier return may skip some code, as {@code if (dryRun) return;} does. */
    public static boolean isConditional(BodySyntax syntax, Expression code) {
        Object inner = code;
        for (Object outer = syntax.container(inner).orElse(null);
                outer != null;
                inner = outer, outer = syntax.container(inner).orElse(null)) {
            boolean branches = outer instanceof Statement.If
                    || outer instanceof Statement.Choose
                    || outer instanceof Expression.Conditional
                    || outer instanceof Expression.Switch
                    || (outer instanceof Expression.Operation test
                            && Set.of("&&", "||").contains(test.operator()));
            // The first child is the condition itself.
            if (branches && BodySyntax.position(Trees.children(outer), inner) != 0) {
                return true;
            }
        }
        return syntax.nodes(Statement.class)
                .anyMatch(each -> (each instanceof Statement.Return || each instanceof Statement.Leave)
                        && each.span().end() <= code.span().start()
                        && syntax.function(each)
                                .filter(function -> !(function instanceof Expression closure)
                                        || closure.span().contains(code.span()))
                                .isPresent());
    }
}
