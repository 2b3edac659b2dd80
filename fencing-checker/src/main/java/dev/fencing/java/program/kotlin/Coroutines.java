package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.List;
import java.util.Optional;

/** Decides whether a coroutine stays on its caller's thread, leaves it, or carries the job along. */
final class Coroutines {

    private Coroutines() {}

    /** Returns what a call's result says about threads, if it is used as a coroutine's context. */
    static StackValue.Kind kindOf(Ref method, List<StackValue> values) {
        if (KotlinLibrary.createsCarryingExecutor(method.owner(), method.name())) {
            return StackValue.Kind.CARRYING_CONTEXT;
        } else if (KotlinLibrary.combinesContexts(method.owner(), method.name())) {
            // Of several dispatchers, the last one applies.
            return values.stream()
                    .map(StackValue::kind)
                    .filter(kind -> kind != StackValue.Kind.NEUTRAL_CONTEXT)
                    .reduce((first, last) -> last == StackValue.Kind.DETACHING_CONTEXT ? first : last)
                    .map(kind -> kind == StackValue.Kind.CARRYING_CONTEXT || kind == StackValue.Kind.DETACHING_CONTEXT
                            ? kind
                            : StackValue.Kind.COMPUTED)
                    .orElse(StackValue.Kind.NEUTRAL_CONTEXT);
        }
        return kindOf(method.name().equals("<init>") ? method.owner() : method.result());
    }

    /** Returns what the type of a value says about threads. */
    static StackValue.Kind kindOf(String type) {
        return KotlinLibrary.isNeutralContext(type)
                ? StackValue.Kind.NEUTRAL_CONTEXT
                : KotlinLibrary.isParentContext(type) ? StackValue.Kind.DETACHING_CONTEXT : StackValue.Kind.COMPUTED;
    }

    /** Writes the start of a coroutine that stays in the job. One that leaves it remains an ordinary call. */
    static Optional<StackValue> start(BodyDecompiler body, Ref method, List<StackValue> values) {
        if (!KotlinLibrary.startsCoroutine(method.owner(), method.name())) {
            return Optional.empty();
        }
        Optional<StackValue> context = argument(method, values, "kotlin.coroutines.CoroutineContext")
                .filter(each -> !each.equals(StackValue.DEFAULT) && each.kind() != StackValue.Kind.NEUTRAL_CONTEXT)
                // A coroutine that outlives runBlocking goes on in a thread of the library.
                .filter(each ->
                        each.kind() != StackValue.Kind.DETACHING_CONTEXT || KotlinLibrary.returnsAtOnce(method.name()));
        Optional<StackValue> scope = argument(method, values, KotlinLibrary.SCOPE);
        boolean carries = context.filter(each -> each.kind() == StackValue.Kind.CARRYING_CONTEXT)
                .isPresent();
        if (!carries
                && (context.isPresent()
                        || scope.filter(each -> each.kind() != StackValue.Kind.SCOPE)
                                .isPresent())) {
            return Optional.empty();
        }
        return argument(method, values, "kotlin.jvm.functions.Function2").map(block -> {
            values.stream().filter(each -> !each.equals(block)).forEach(body::discard);
            String task = carries ? KotlinLibrary.CARRY + "(" + block.text() + ")" : block.text();
            return StackValue.computed(
                    body.callMark() + KotlinLibrary.IN_PLACE + "." + method.name() + "(" + task + ")", method.result());
        });
    }

    private static Optional<StackValue> argument(Ref method, List<StackValue> values, String type) {
        return Optional.of(method.parameters().indexOf(type))
                .filter(index -> index >= 0)
                .map(values::get);
    }
}
