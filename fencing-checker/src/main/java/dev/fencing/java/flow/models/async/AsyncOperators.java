package dev.fencing.java.flow.models.async;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Callbacks.Flow;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The operators of {@code CompletableFuture} and Reactor whose meaning depends on their arguments. */
public final class AsyncOperators {

    private AsyncOperators() {}

    /** Returns the flow of a call, including the methods whose meaning depends on whether they take a callback. */
    public static Flow flow(Expression call) {
        List<Expression> arguments = call instanceof Expression.Call invoked ? invoked.arguments() : List.of();
        boolean callback = arguments.stream().anyMatch(Trees::isFunction);
        return switch (Trees.methodOf(call)) {
            case "handle", "handleAsync", "record", "observe" -> callback ? Flow.MAP : Flow.UNKNOWN;
            case "reduce" -> arguments.stream().anyMatch(each -> flow(each) == Flow.SUM) ? Flow.SUM : Flow.AGGREGATE;
            case "zip", "zipWith" -> callback ? Flow.UNKNOWN : Flow.AGGREGATE;
            default -> Callbacks.flow(Trees.methodOf(call));
        };
    }

    /** Whether an operator subscribes again after any failure. A policy that is defined elsewhere may have a filter. */
    public static boolean retriesAnyFailure(Expression.Call call) {
        Predicate<Expression> unfiltered = policy -> (Trees.nameOf(Trees.root(policy))
                                .equals("Retry")
                        || Trees.methodOf(Trees.root(policy)).matches("max(InARow)?|backoff|fixedDelay|indefinitely"))
                && Trees.chain(policy).stream().noneMatch(step -> step.name().matches("filter|from|withThrowable"));
        return call.name().equals("retry")
                || (call.name().equals("retryWhen") && call.arguments().stream().allMatch(unfiltered));
    }

    /** Whether an operator passes any failure to its only argument and continues with that callback's result. */
    public static boolean recovers(Expression.Call call) {
        return Set.of("exceptionally", "onErrorResume").contains(call.name())
                && call.arguments().size() == 1;
    }

    /** Whether a method runs a task and reports its failure only through the future that it returns. */
    public static boolean startsTask(Expression.Call call) {
        return Set.of("submit", "runAsync", "supplyAsync").contains(call.name());
    }
}
