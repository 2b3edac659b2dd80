package dev.fencing.java.syntax.scope;

import dev.fencing.java.syntax.tree.Cases;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A test, and the result that it must have had for a branch to run. */
public record PassedTest(Expression test, boolean holds, Statement branch) {

    /**
     * Returns those of the {@code if} statements and guards around a position. A variable that never changes also
     * stands for its value.
     */
    public static Stream<PassedTest> around(BodySyntax syntax, Span at) {
        Stream<PassedTest> ofIfs = syntax.nodes(Statement.If.class)
                .flatMap(each -> Stream.concat(
                        Stream.of(new PassedTest(each.condition(), true, each.then())),
                        each.otherwise().map(other -> new PassedTest(each.condition(), false, other)).stream()));
        Stream<PassedTest> ofGuards = syntax.nodes(Statement.Choose.class)
                .flatMap(each -> each.cases().stream())
                .filter(Statement.Case::arrow)
                .flatMap(each -> Cases.guard(each).stream()
                        .flatMap(guard -> each.body().stream().map(code -> new PassedTest(guard, true, code))));
        return Stream.concat(ofIfs, ofGuards)
                .filter(each -> each.branch.span().contains(at))
                .flatMap(each -> Stream.iterate(
                        Optional.of(each), Optional::isPresent, last -> last.flatMap(outer -> outer.inner(syntax))))
                .map(Optional::orElseThrow);
    }

    /** Returns the operand that this shows to be null. */
    public Optional<Expression> nullOperand() {
        if (test instanceof Expression.Call call
                && call.name().equals(holds ? "isNull" : "nonNull")
                && Trees.nameOf(Trees.root(call)).equals("Objects")) {
            return call.arguments().stream().findFirst();
        }
        if (!(test instanceof Expression.Operation comparison)
                || !comparison.operator().equals(holds ? "==" : "!=")) {
            return Optional.empty();
        }
        List<Expression> others = comparison.operands().stream()
                .filter(each -> !Trees.isLiteral(each, "null"))
                .toList();
        return others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty();
    }

    private Optional<PassedTest> inner(BodySyntax syntax) {
        if (test instanceof Expression.Operation not && not.operator().equals("!")) {
            return Optional.of(new PassedTest(not.operands().get(0), !holds, branch));
        }
        return syntax.initialValue(test)
                .filter(value -> !syntax.isReassigned(test)
                        && value.span().end() <= test.span().start())
                .map(value -> new PassedTest(value, holds, branch));
    }
}
