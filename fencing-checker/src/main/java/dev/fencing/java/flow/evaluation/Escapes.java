package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Decides what code that is not evaluated may do with the objects and closures that it receives. */
record Escapes(MethodState body) {

    /** Accounts for an argument of a call that was not evaluated. */
    void pass(Expression.Call call, Value argument) {
        if (Mutable.in(argument).isEmpty()) {
            return;
        }
        if (mayKeep(call) || returnsObject(call) || source(body.types(), call).isPresent()) {
            argument.share();
        } else {
            argument.escape();
        }
    }

    /** Accounts for a call on a list that no model handles, which may hand out a view of it or its elements. */
    void callOn(Expression.Call call, Value list) {
        Callbacks.Flow flow = Callbacks.flow(call.name());
        boolean visits = (flow == Callbacks.Flow.CONSUME || flow == Callbacks.Flow.MAP || !returnsObject(call))
                && (call.arguments().isEmpty()
                        || Sequences.element(list, call.span()).isPresent())
                && call.arguments().stream().allMatch(this::isClosure);
        if (Containers.returnsView(call.name())) {
            list.share();
        } else if (!visits) {
            list.in(List.of()).share();
        }
    }

    /** The value of a closure is its result, which the callee does not have yet. */
    boolean isClosure(Expression argument) {
        BodySyntax syntax = body.syntax();
        return argument instanceof Expression.Reference
                || body.variables().valueOf(argument) instanceof Value.Closure
                || (syntax.initialValue(argument).orElse(argument) instanceof Expression.Lambda
                        && !syntax.isReassigned(argument));
    }

    /**
     * Evaluates a closure. One that may also run later shares what it changes, and depends on later changes to what it
     * reads.
     */
    <T> T closure(Object closure, Supplier<T> evaluation) {
        List<T> result = new ArrayList<>();
        int firstUse = body.uses().size();
        List<Variable> changed = body.memory().changedBy(() -> result.add(evaluation.get()));
        List<Mutable> captured = body.variables()
                .usedIn(closure)
                .flatMap(each -> Mutable.in(each.value()).stream())
                .toList();
        if ((changed.isEmpty() && captured.isEmpty())
                || (closure instanceof Expression value
                        && runsInPlace(body.types(), value, Collections.newSetFromMap(new IdentityHashMap<>())))) {
            return result.get(0);
        }
        changed.forEach(Variable::share);
        for (Mutable object : captured) {
            if (object instanceof Variable cell) {
                cell.readLaterBy(body.usesSince(firstUse));
            }
            // Changes to a statement, or to the rows that a batch receives later, do not show in the store.
            if (!(object instanceof Variable cell)
                    || (body.usesSince(firstUse).isEmpty()
                            && cell.value() instanceof Value.Row rows
                            && Sequences.isBatch(rows))) {
                object.share();
            }
        }
        return result.get(0);
    }

    /** Whether a closure is only invoked, directly or by a callee, rather than stored or returned. */
    private boolean runsInPlace(BodyTypes types, Expression closure, Set<Object> visited) {
        BodySyntax syntax = types.syntax();
        if (!(syntax.container(closure).orElse(null) instanceof Expression.Call call)) {
            return closure instanceof Expression.Lambda
                    && syntax.initialized(closure)
                            .filter(local -> isOnlyInvoked(types, local, visited))
                            .isPresent();
        }
        int index = BodySyntax.position(call.arguments(), closure);
        if (index < 0) {
            // A method such as andThen returns a closure that keeps this one.

            return !(types.type(call).equals(types.type(closure)) && syntax.isUsed(call));
        }
        return source(types, call)
                .map(callee -> index < callee.method().parameters().size()
                        && isOnlyInvoked(
                                BodyTypes.in(body.module(), callee),
                                callee.method().parameters().get(index),
                                visited))
                .orElseGet(() -> !Containers.stores(call.name()));
    }

    private boolean isOnlyInvoked(BodyTypes types, Object variable, Set<Object> visited) {
        return !visited.add(variable)
                || (visited.size() < MethodState.MAX_CALL_DEPTH
                        && types.syntax().uses(variable).stream().allMatch(use -> runsInPlace(types, use, visited)));
    }

    /** Whether the receiver may be a container, or has a field for the argument. */
    private boolean mayKeep(Expression.Call call) {
        BodyTypes types = body.types();
        String owner = body.callees().receiverType(call);
        return (!types.isStatic(call)
                        && (Containers.isContainer(owner)
                                || (Containers.stores(call.name())
                                        && !Libraries.ALL.knows(owner)
                                        && !body.callees().hasSource(call))))
                || types.property(call, types.owners(call).stream()).isPresent();
    }

    /** Whether the result is used and may lead back to the receiver or an argument. */
    private boolean returnsObject(Expression.Call call) {
        // These names count only for libraries: whatever a body receives is shared in any case.
        return body.syntax().isUsed(call)
                && Callbacks.flow(call.name()) != Callbacks.Flow.MEASURE
                && !call.name().matches("toString|.*Match")
                && !body.types().hasType(call, type -> type.matches("[a-z]+") || Names.isTextType(type));
    }

    private Optional<Member> source(BodyTypes types, Expression.Call call) {
        return types.callees()
                .of(call)
                .filter(callee -> body.module().type(callee.owner()).isPresent())
                .flatMap(body.methods()::signature)
                .filter(Member::hasBody);
    }
}
