package dev.fencing.java.syntax.scope;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Optional;

/** Recognises code that replaces a null string by a literal. That leaves a claim's ticket as it is. */
public record NullDefaults(BodySyntax syntax) {

    /** Returns the variable whose value an expression has, or stands in for if that is null. */
    public Optional<Expression> defaulted(Expression value) {
        if (value instanceof Expression.Conditional choice) {
            return kept(choice.condition(), "==", choice.whenTrue(), choice.whenFalse())
                    .or(() -> kept(choice.condition(), "!=", choice.whenFalse(), choice.whenTrue()));
        } else if (value instanceof Expression.Call call
                && Containers.returnsEitherArgument(call.name())
                && call.arguments().size() == 2
                && call.arguments().get(1) instanceof Expression.Text) {
            return Optional.of(call.arguments().get(0));
        } else if (value instanceof Expression.Text
                && syntax.container(value).orElse(null) instanceof Expression.Assignment write) {
            // if (ticket == null) ticket = "";
            return PassedTest.around(syntax, write.span())
                    .filter(each -> Trees.find(each.branch(), Expression.Assignment.class)
                                    .count()
                            == 1)
                    .flatMap(each -> each.nullOperand().stream())
                    .filter(each -> each instanceof Expression.Name tested
                            && write.target() instanceof Expression.Name target
                            && tested.name().equals(target.name()))
                    .findFirst();
        }
        return Optional.empty();
    }

    /** Whether an assignment gives its target the variable of the same name, unless that is null. */
    public boolean keeps(Expression.Assignment write) {
        return write.operator().equals("=")
                && defaulted(write.value()).orElse(write.value()) instanceof Expression.Name name
                && name.name().equals(Trees.nameOf(write.target()));
    }

    private static Optional<Expression> kept(
            Expression condition, String operator, Expression fallback, Expression value) {
        if (!(fallback instanceof Expression.Text
                && value instanceof Expression.Name name
                && condition instanceof Expression.Operation test
                && test.operator().equals(operator)
                && test.operands().stream().anyMatch(each -> Trees.isLiteral(each, "null")))) {
            return Optional.empty();
        }
        return test.operands().stream()
                .filter(each ->
                        each instanceof Expression.Name tested && tested.name().equals(name.name()))
                .findFirst();
    }
}
