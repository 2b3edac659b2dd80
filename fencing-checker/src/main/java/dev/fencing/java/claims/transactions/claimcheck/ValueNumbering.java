package dev.fencing.code.commit.claimcheck;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.commit.program.ClaimTypes;
import dev.fencing.code.commit.program.TransactionModel;
import dev.fencing.code.commit.state.Constant;
import dev.fencing.code.commit.state.Frame;
import dev.fencing.code.commit.state.Identity;
import dev.fencing.code.commit.state.Invocation;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.PlainCalls;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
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
public record Identities(TransactionModel model, CallStack stack, BuiltObjects built, ClaimKeys keys) {

    /** Names a value that is put in a variable, unless it has a name. */
    public State.Result named(Frame frame, Span at, State.Result result) {
        return result.value().identity().isPresent() ? result : renewed(Identity.at(stack.place(frame, at)), result);
    }

    /** Names a value that is taken from a container. An optional stands for its only element. */
    public State.Result element(Frame frame, Span at, String container, Tracked whole, State.Result result) {
        if (ClaimTypes.isOptional(container) || whole.identity().isEmpty()) {
            return result.with(result.value().named(whole.identity()));
        }
        Identity element = whole.identity().get().elementAt(stack.place(frame, at));
        return keys.ofElement(element, renewed(element, result));
    }

    /** Returns the name of a field, or of the result of a method without arguments. */
    public Optional<Identity> part(Frame frame, Expression access, Tracked whole) {
        return whole.identity().map(each -> built.then(each, step(frame.body(), access)));
    }

    /** Names the result of a method whose body is not followed. */
    public State.Result ofCall(Invocation call, StaticType type, boolean isStatic, State.Result result) {
        Tracked value = result.value();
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
                && call.arguments().stream().anyMatch(Tracked::epoch)) {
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
        Tracked id = call.arguments().get(Math.min(1, call.arguments().size() - 1));
        model.module().instanceFields(call.type().content().name()).stream()
                .filter(each -> Trees.hasAnnotation(each.field().annotations(), "Id"))
                .forEach(field -> built.fill(place, field, id));
        return renewed(Identity.at(place), result);
    }

    private static boolean hasOtherValue(Invocation call) {
        return call.arguments().stream().anyMatch(each -> !each.constant().equals(Constant.NULL));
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
