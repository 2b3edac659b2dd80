package dev.fencing.code;

import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.StatementTexts;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Evaluates a callee in the context of its arguments. Recursion over scalar arguments is iterated to a fixed point. */
final class Invocations {

    /** The evaluated body of a callee, and the join of what it returns. */
    record Invocation(Body body, Value result) {}

    private final Body caller;
    private final Receiver receiver;
    private final ExpressionReader reader;

    Invocations(Body caller, ExpressionReader reader) {
        this(caller, reader, new Receiver(Optional.empty()));
    }

    Invocations(Body caller, ExpressionReader reader, Receiver receiver) {
        this.receiver = receiver;
        this.caller = caller;
        this.reader = reader;
    }

    /** Evaluates a method. If it is in another file, what it does is reported at {@code call}. */
    Invocation evaluate(Module.Known in, Method method, List<Value> arguments, Optional<Span> call) {
        Place place = caller.place();
        Helpers.Rights own = caller.module().helpers(in).rights(method);
        Place callee = new Place(
                in,
                Optional.of(method),
                own.isSome() ? own.permission() : place.permission(),
                place.claims() || own.claims(),
                place.epochs(),
                place.given(),
                true,
                List.of());
        boolean scalar =
                arguments.stream().allMatch(Value.Plain.class::isInstance) && !Fields.isTextType(method.result());
        List<?> context = List.of(
                in.type().qualifiedName(),
                method.span(),
                arguments.stream().map(each -> each.origin("").getClass()).toList());
        Map<List<?>, Optional<Value>> active = caller.budget().activeCalls();
        if (scalar && active.containsKey(context)) {
            Value assumed = active.get(context).orElse(Value.nothing());
            active.put(context, Optional.of(assumed));
            return new Invocation(caller.inside(callee, call, receiver), assumed);
        }
        if (scalar) {
            active.put(context, Optional.empty());
        }
        while (true) {
            Body body = caller.inside(callee, call, receiver);
            Value result = Lattice.joinAll(
                    new ExpressionReader(body, reader.fields()).code().method(method, arguments),
                    body.seen(method.span()));
            Optional<Value> assumed = scalar ? Objects.requireNonNull(active.remove(context)) : Optional.empty();
            Optional<Value> next = assumed.map(each -> new Value.Plain(Lattice.join(
                    each.origin(""), result instanceof Value.Plain plain ? plain.origin() : new Source.Unknown())));
            if (next.equals(assumed)) {
                adopt(body, call.isEmpty() && method.isPrivate(), arguments);
                return new Invocation(body, result);
            }
            active.put(context, next);
        }
    }

    /** Takes over what depends on the arguments: the bindings of the callee's SQL, and the epochs that it passes on. */
    private void adopt(Body callee, boolean isPrivate, List<Value> arguments) {
        for (SqlUse use : callee.uses()) {
            if (!use.isRun() && !use.needsBindings()) {
                continue;
            }
            List<Value> parts = arguments.stream()
                    .filter(each -> Value.Kept.textOf(each)
                            .filter(text ->
                                    TextExpression.growth(text, use.text()).isPresent()
                                            || StatementTexts.isPart(text, use.text()))
                            .isPresent())
                    .toList();
            if (isPrivate || !parts.isEmpty()) {
                if (parts.stream().allMatch(each -> each.cells().isEmpty())) {
                    use.judgeElsewhere();
                }
                caller.adopt(use, callee);
            }
        }
        if (isPrivate) {
            caller.passed().addAll(callee.passed());
            caller.unfollowed().putAll(callee.unfollowed());
        }
    }
}
