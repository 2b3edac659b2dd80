package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.ClassFile.Ref;
import dev.fencing.code.library.KotlinLibrary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a coroutine stays on its caller's thread, leaves it, or carries the job along. */
final class Coroutines {

    private Coroutines() {}

    /** Returns what a call's result says about threads, if it is used as a coroutine's context. */
    static Value.Kind kindOf(Ref method, Optional<Value> receiver, List<Value> arguments) {
        List<Value> values =
                Stream.concat(receiver.stream(), arguments.stream()).toList();
        if (KotlinLibrary.createsCarryingExecutor(method.owner(), method.name())) {
            return Value.Kind.CARRYING_CONTEXT;
        } else if (KotlinLibrary.combinesContexts(method.owner(), method.name())) {
            // Of several dispatchers, the last one applies.
            return values.stream()
                    .map(Value::kind)
                    .filter(kind -> kind != Value.Kind.NEUTRAL_CONTEXT)
                    .reduce((first, last) -> last == Value.Kind.DETACHING_CONTEXT ? first : last)
                    .map(kind -> kind == Value.Kind.CARRYING_CONTEXT || kind == Value.Kind.DETACHING_CONTEXT
                            ? kind
                            : Value.Kind.COMPUTED)
                    .orElse(Value.Kind.NEUTRAL_CONTEXT);
        }
        return kindOf(method.name().equals("<init>") ? method.owner() : method.result());
    }

    /** Returns what the type of a value says about threads. */
    static Value.Kind kindOf(String type) {
        return KotlinLibrary.isNeutralContext(type)
                ? Value.Kind.NEUTRAL_CONTEXT
                : KotlinLibrary.isParentContext(type) ? Value.Kind.DETACHING_CONTEXT : Value.Kind.COMPUTED;
    }

    /** Writes the start of a coroutine that stays in the job. One that leaves it remains an ordinary call. */
    static Optional<Value> start(Body body, Ref method, List<Value> values) {
        if (!KotlinLibrary.startsCoroutine(method.owner(), method.name())) {
            return Optional.empty();
        }
        Optional<Value> context = argument(method, values, "kotlin.coroutines.CoroutineContext")
                .filter(each -> !each.equals(Value.DEFAULT) && each.kind() != Value.Kind.NEUTRAL_CONTEXT)
                // A coroutine that outlives runBlocking goes on in a thread of the library.
                .filter(each ->
                        each.kind() != Value.Kind.DETACHING_CONTEXT || KotlinLibrary.returnsAtOnce(method.name()));
        Optional<Value> scope = argument(method, values, KotlinLibrary.SCOPE);
        boolean carries = context.filter(each -> each.kind() == Value.Kind.CARRYING_CONTEXT)
                .isPresent();
        if (!carries
                && (context.isPresent()
                        || scope.filter(each -> each.kind() != Value.Kind.SCOPE).isPresent())) {
            return Optional.empty();
        }
        return argument(method, values, "kotlin.jvm.functions.Function2").map(block -> {
            values.stream().filter(each -> !each.equals(block)).forEach(body::discard);
            String task = carries ? KotlinLibrary.CARRY + "(" + block.text() + ")" : block.text();
            return Value.computed(
                    body.callMark() + KotlinLibrary.IN_PLACE + "." + method.name() + "(" + task + ")", method.result());
        });
    }

    private static Optional<Value> argument(Ref method, List<Value> values, String type) {
        return Optional.of(method.parameters().indexOf(type))
                .filter(index -> index >= 0)
                .map(values::get);
    }
}
