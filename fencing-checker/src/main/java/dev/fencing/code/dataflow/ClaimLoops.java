package dev.fencing.code.dataflow;

import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Determines whether each iteration of a loop has its own claim. */
record ClaimLoops(MethodState body, ExpressionEvaluator evaluator) {

    /** Whether it is so in a loop, of which everything before the first iteration is declared. */
    boolean claimsPerIteration(Statement.Loop loop) {
        List<String> elements = loop.over().isEmpty()
                ? List.of()
                : List.of(((Statement.Local) loop.before().get(0)).name());
        return claimsPerIteration(elements, loop);
    }

    /** Whether it is so in a lambda that runs for each element, whose parameters are declared. */
    boolean claimsPerIteration(Expression.Lambda lambda) {
        return claimsPerIteration(
                lambda.parameters().stream().map(Parameter::name).toList(), lambda.body());
    }

    private boolean claimsPerIteration(List<String> elements, Statement iteration) {
        Set<String> own = new HashSet<>(elements);
        boolean[] claims = {elements.stream().anyMatch(this::holdsClaim)};
        Trees.forEachStatement(iteration, each -> {
            if (each instanceof Statement.Local local && local.initializer().isPresent()) {
                own.add(local.name());
                claims[0] |= isClaim(local.type(), local.initializer().get());
            }
        });
        Trees.forEachExpression(iteration, each -> {
            if (each instanceof Expression.Assignment assignment
                    && assignment.target() instanceof Expression.Name name
                    && body.variables().find(name.name()).isPresent()) {
                own.add(name.name());
                claims[0] |= holdsClaim(name.name()) || givesEpoch(assignment.value());
            }
        });
        return claims[0]
                && Trees.find(iteration, Expression.Name.class)
                        .noneMatch(name -> !own.contains(name.name()) && holdsClaim(name.name()));
    }

    /** Whether a variable or field is a claim, or an object that holds one. */
    private boolean holdsClaim(String name) {
        return body.variables()
                .find(name)
                .map(variable -> variable.value().isClaim() || holdsClaim(Optional.of(variable.type())))
                .or(() -> evaluator
                        .types()
                        .field(name)
                        .map(field -> EpochFields.of(body.module()).holdsEpoch(field)
                                || holdsClaim(Optional.of(evaluator.types().of(field)))))
                .orElse(false);
    }

    private boolean isClaim(String type, Expression value) {
        boolean holds = type.equals("var")
                ? holdsClaim(evaluator.types().of(value)) || isTakenFromClaims(value)
                : holdsClaim(Optional.of(body.qualified(type)));
        return holds || givesEpoch(value);
    }

    /** {@code jobs.take()} */
    private boolean isTakenFromClaims(Expression value) {
        return value instanceof Expression.Call call
                && call.receiver().stream()
                        .flatMap(holder -> evaluator.elementTypes().of(holder).stream())
                        .anyMatch(type -> holdsClaim(Optional.of(type)));
    }

    private boolean givesEpoch(Expression value) {
        return value instanceof Expression.Call call
                && evaluator.callees().callee(call).filter(Callee::givesEpoch).isPresent();
    }

    private boolean holdsClaim(Optional<String> type) {
        return type.filter(EpochFields.of(body.module())::holdsClaim).isPresent();
    }
}
