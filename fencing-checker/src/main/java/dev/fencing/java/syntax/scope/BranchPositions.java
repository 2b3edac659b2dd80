package dev.fencing.java.syntax.scope;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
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
}
