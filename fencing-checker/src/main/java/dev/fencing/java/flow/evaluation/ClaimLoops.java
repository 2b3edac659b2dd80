package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Determines whether each iteration of a loop, or each call of a lambda, has its own claim. */
record ClaimLoops(MethodState body) {
    /** Records such a loop or lambda. {@code elements} declares the variables that receive an element. */
    void check(List<?> elements, Statement iteration, Span at) {
        BodySyntax syntax = body.syntax();
        EpochFields epochs = EpochFields.of(body.module());
        Set<Object> own = Collections.newSetFromMap(new IdentityHashMap<>());
        own.addAll(elements);
        List<Expression> values = new ArrayList<>();
        Trees.find(iteration, Statement.Local.class)
                .forEach(local -> local.initializer().ifPresent(value -> {
                    own.add(local);
                    values.add(value);
                }));
        Trees.find(iteration, Expression.Assignment.class)
                .forEach(assignment -> syntax.variable(assignment.target()).ifPresent(variable -> {
                    own.add(variable.declaration());
                    values.add(assignment.value());
                }));
        // In jobs.claim().ifPresent(this::run), no variable holds the result.
        Trees.find(iteration, Expression.Call.class)
                .flatMap(call -> call.receiver().stream())
                .filter(receiver -> calls(receiver, Callee::claims))
                .forEach(values::add);
        boolean claims = Trees.find(iteration, Statement.Loop.class)
                        .flatMap(inner -> inner.over().stream())
                        .anyMatch(jobs -> calls(jobs, Callee::claims))
                || own.stream()
                        .map(syntax::declaredBy)
                        .anyMatch(variable -> holdsClaim(variable)
                                || ((BodySyntax.position(elements, variable.declaration()) >= 0
                                                || !at.contains(variable.span()))
                                        && isClaim(variable)))
                || values.stream().anyMatch(value -> calls(value, Callee::givesEpoch));
        if (claims
                && Trees.find(iteration, Expression.Name.class)
                        .filter(name -> !onlyGivesElements(name, at))
                        .noneMatch(name -> syntax.variable(name)
                                .map(variable -> !own.contains(variable.declaration())
                                        && !at.contains(variable.span())
                                        && (isClaim(variable) || holdsClaim(variable)))
                                .or(() -> body.types()
                                        .field(name)
                                        .map(field -> epochs.holdsEpoch(field)
                                                || body.types().hasType(name, epochs::holdsClaim)))
                                .orElse(false))) {
            body.claimLoops().add(at);
        }
    }

    /**
     * Whether the use of a batch gives a loop its next claim, or counts them. It then presents no claim of an earlier
     * iteration.
     */
    private boolean onlyGivesElements(Expression batch, Span loop) {
        BodySyntax syntax = body.syntax();
        if (!body.types().type(batch).isContainer()) {
            return false;
        }
        boolean isVisited = syntax.nodes(Statement.Loop.class)
                .filter(each -> each.span().equals(loop))
                .flatMap(each -> each.over().stream())
                .anyMatch(over -> over.span().contains(batch.span()));
        Predicate<Expression> isIndex = each -> syntax.variable(each)
                .filter(index -> loop.contains(index.span()) && syntax.isReassigned(each))
                .isPresent();
        return isVisited
                || syntax.calledOn(batch)
                        .filter(call -> Callbacks.flow(call.name()) == Callbacks.Flow.MEASURE
                                || Callbacks.advancesCursor(call.name())
                                || (call.name().equals("get")
                                        && call.arguments().stream().anyMatch(isIndex)))
                        .isPresent();
    }

    private boolean isClaim(LocalVariable variable) {
        return body.variables()
                .declaredBy(variable.declaration())
                .filter(each -> each.value().isClaim())
                .isPresent();
    }

    private boolean holdsClaim(LocalVariable variable) {
        return EpochFields.of(body.module())
                .holdsClaim(body.types().type(variable).name());
    }

    private boolean calls(Expression value, Predicate<Callee> wanted) {
        return value instanceof Expression.Call && body.callees().calls(value, wanted);
    }
}
