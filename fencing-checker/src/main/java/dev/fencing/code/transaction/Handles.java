package dev.fencing.code.transaction;

import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.transaction.FileScopes.Variable;
import dev.fencing.code.tree.Expression;
import java.util.IdentityHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Recognises expressions of type {@code FencedTransaction}, also in sources that no compiler has attributed. */
final class Handles {

    private final FileScopes scopes;
    private final UnaryOperator<String> qualify;

    /** The types of lambda parameters and {@code var} declarations. */
    private final IdentityHashMap<Object, String> inferred = new IdentityHashMap<>();

    Handles(FileScopes scopes, UnaryOperator<String> qualify) {
        this.scopes = scopes;
        this.qualify = qualify;
        IdentityHashMap<Expression, Variable> initialized = new IdentityHashMap<>();
        scopes.variables().stream()
                .filter(variable -> variable.type().equals("var"))
                .forEach(variable -> variable.initializer().ifPresent(value -> initialized.put(value, variable)));
        // Source order visits a declaration before its uses.
        for (Expression expression : scopes.expressions()) {
            Variable variable = initialized.get(expression);
            if (variable != null) {
                inferred.put(
                        variable.declaration(),
                        expression instanceof Expression.Call call ? resultOf(call) : typeOf(expression));
            }
            if (expression instanceof Expression.Call call) {
                inferLambdas(call);
            }
        }
    }

    boolean isHandle(Expression expression) {
        return typeOf(expression).equals(FencingRuntime.TRANSACTION);
    }

    /** Whether the call passes a handle to its callback. */
    boolean opensTransaction(Expression.Call call) {
        return operations(call, Operation.Passes.class)
                .anyMatch(passes -> passes.type().equals(FencingRuntime.TRANSACTION));
    }

    private void inferLambdas(Expression.Call call) {
        for (Expression argument : call.arguments()) {
            if (argument instanceof Expression.Lambda lambda
                    && lambda.parameters().size() == 1) {
                operations(call, Operation.Passes.class)
                        .forEach(passes -> inferred.put(lambda.parameters().get(0), passes.type()));
            }
        }
    }

    private String resultOf(Expression.Call call) {
        return operations(call, Operation.Returns.class)
                .map(Operation.Returns::type)
                .findFirst()
                .orElse("");
    }

    private <T> Stream<T> operations(Expression.Call call, Class<T> kind) {
        return Libraries.ALL.operations(call.receiver().map(this::typeOf).orElse(""), call.name()).stream()
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private String typeOf(Expression expression) {
        return expression
                .facts()
                .type()
                .or(() -> scopes.variable(expression)
                        .map(variable -> inferred.getOrDefault(variable.declaration(), qualify.apply(variable.type()))))
                .orElseGet(() -> expression instanceof Expression.Name name ? qualify.apply(name.name()) : "");
    }
}
