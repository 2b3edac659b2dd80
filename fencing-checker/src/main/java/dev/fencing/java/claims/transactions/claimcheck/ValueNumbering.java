package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Optional;

/**
 * Gives the values of one run their {@linkplain Identity identities}.
 *
 * <pre>{@code
 * long id = job.id();   // has the name of job, followed by its field
 * job = jobs.next();    // a new name, of which id is no part
 * }</pre>
 *
 * <p>A name is made from the place that gave a value. When that place runs again, as in a loop, the older values lose
 * their names. So values from two rounds are never taken for the same.
 */
public record ValueNumbering(TransactionModel model, CallStack stack, BuiltObjects built, ClaimKeys keys) {

    /** Names a value that is put in a variable, unless it has a name. */
    public State.Result named(Frame frame, Span at, State.Result result) {
        return result.value().identity().isPresent() ? result : renewed(Identity.at(stack.place(frame, at)), result);
    }

    /** Names a value that is taken from a container. An optional stands for its only element. */
    public State.Result element(Frame frame, Span at, String container, TrackedValue whole, State.Result result) {
        if (ClaimTypes.isOptional(container) || whole.identity().isEmpty()) {
            return result.with(result.value().named(whole.identity()));
        }
        Identity element = whole.identity().get().elementAt(stack.place(frame, at));
        return keys.ofElement(element, renewed(element, result));
    }

    /** Returns the name of a field, or of the result of a method without arguments. */
    public Optional<Identity> part(Frame frame, Expression access, TrackedValue whole) {
        return whole.identity().map(each -> built.then(each, step(frame.body(), access)));
    }

    /** Names the result of a method whose body is not followed. */
    public State.Result ofCall(Invocation call, StaticType type, boolean isStatic, State.Result result) {
        TrackedValue value = result.value();
        if (PlainCalls.takesFallback(call.name()) && call.arguments().isEmpty()) {
            // Without a class path, only the name of the method shows that its receiver is an optional.
            return result.with(value.named(call.receiver().identity()));
        } else if (!isStatic && Containers.isContainer(call.owner())) {
            if (Callbacks.flow(call.name()) == Callbacks.Flow.MEASURE
                    || (ClaimTypes.isOptional(call.owner()) && hasOtherValue(call))) {
                return result.with(value.named(Optional.empty()));
            }
            // A view, a stream or a copy has the same elements.
            return type.isContainer() && !ClaimTypes.isOptional(type.name()) && !ClaimTypes.isOptional(call.owner())
                    ? result.with(value.named(call.receiver().identity()))
                    : element(call.frame(), call.span(), call.owner(), call.receiver(), result);
        } else if (call.name().equals(BodySyntax.CONSTRUCTOR)
                && call.arguments().stream().anyMatch(TrackedValue::epoch)) {
            return constructed(call, type.name(), result);
        } else if (isStatic && call.arguments().size() == 1 && converts(call, type)) {
            return result.with(value.named(call.arguments()
                    .get(0)
                    .identity()
                    .map(each -> type.isContainer()
                            ? each
                            : each.then(new Identity.Step(call.owner(), call.name(), false)))));
        }
        return result;
    }

    /** An entity that is loaded by its id has that id. */
    public State.Result loaded(Invocation call, State.Result result) {
        if (!ManagedEntities.findsById(call.name()) || call.arguments().isEmpty()) {
            return result;
        }
        int place = stack.place(call.frame(), call.span());
        TrackedValue id = call.arguments().get(Math.min(1, call.arguments().size() - 1));
        model.module().instanceFields(call.type().content().name()).stream()
                .filter(each -> Trees.hasAnnotation(each.field().annotations(), "Id"))
                .forEach(field -> built.fill(place, field, id));
        return renewed(Identity.at(place), result);
    }

    private static boolean hasOtherValue(Invocation call) {
        return call.arguments().stream().anyMatch(each -> !each.constant().equals(TrackedConstant.NULL));
    }

    /** A method that returns the type of its argument computes another value of it. */
    private static boolean converts(Invocation call, StaticType type) {
        return !PlainCalls.computes(call.owner())
                && (call.targets().isEmpty()
                        || call.call().arguments().stream()
                                .noneMatch(each -> call.body().type(each).name().equals(type.name())));
    }

    private State.Result constructed(Invocation call, String type, State.Result result) {
        Frame frame = call.frame();
        int place = stack.place(frame, call.span());
        model.keyFields().filledBy(frame.body(), call.call(), type).forEach((position, field) -> {
            if (position < call.arguments().size()) {
                built.fill(place, field, call.arguments().get(position));
            }
        });
        return renewed(Identity.at(place), result);
    }

    private State.Result renewed(Identity identity, State.Result result) {
        int place = identity.origin();
        // The objects that were built from the previous value lose their names with it.
        State state = result.state().unnamed(each -> built.dependsOn(each, place));
        return keys.withoutClaimsOf(place, state).giving(result.value().named(Optional.of(identity)));
    }

    private Identity.Step step(TypedBody body, Expression access) {
        if (!(access instanceof Expression.Call call)) {
            return body.field(access)
                    .map(Identity.Step::of)
                    .orElseGet(() -> new Identity.Step("", Trees.nameOf(access), true));
        }
        return body.returnedField(call)
                .map(Identity.Step::of)
                .orElseGet(() -> new Identity.Step(body.owner(call), call.name(), false));
    }
}
