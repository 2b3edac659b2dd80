package dev.fencing.java.flow.carriers;

import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.libraries.Brokers;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The step through a call without source. Unless the tables say otherwise, a library may return what it is given, and
 * pass it to each callback of the call.
 */
record LibrarySteps(ForeignFlow flow, SearchPlace site) {

    void fromReceiver() {
        Expression.Call call = site.call();
        if (!site.receiver().type().isContainer()) {
            runTasks(site.receiver());
        }
        boolean isMapped = passToCallbacks() && Callbacks.flow(call.name()) == Callbacks.Flow.MAP;
        if (Containers.fillsArgument(call.name())) {
            site.arguments().forEach(flow.stores::into);
        }
        if (!isMapped) {
            returnIt();
        }
    }

    void fromArgument(int position) {
        Expression.Call call = site.call();
        if (position >= call.arguments().size() && !site.frame().syntax().isReference(call)) {
            return;
        }
        SearchPlace argument =
                site.to(call.arguments().get(Math.min(position, call.arguments().size() - 1)));
        boolean isStatic = site.frame().types().isStatic(call);
        boolean isContainer = site.receiver().type().isContainer();
        if (ThreadTransactions.publishesEvent(call.name())) {
            FrameworkCalls.of(flow.graph).receivers(site.frame().body(), call).forEach(new ForwardSteps(flow)::deliver);
        } else if (Brokers.maySend(call.name())) {
            subscribers(argument.type()).forEach(new ForwardSteps(flow)::deliver);
        } else if (isContainer && !isStatic && Containers.looksUp(call.name(), position)) {
            return;
        } else if (Containers.keepsArgument(call.name()) || (!isStatic && !isContainer && isDeclaredForIt())) {
            // Collections.addAll(list, job)
            Stream<SearchPlace> changed = isStatic && call.receiver().isPresent()
                    ? site.arguments()
                            .filter(each ->
                                    !each.equals(argument) && each.type().isContainer())
                    : Stream.of(site.receiver());
            changed.forEach(flow.stores::into);
        }
        if (isDatabaseOrLog()) {
            return;
        }
        if (!Containers.isSynchronous(site.receiver().type().name())) {
            runTasks(argument);
        }
        if (!Lambdas.isClosure(argument.at())) {
            passToCallbacks();
        }
        returnIt();
    }

    /** The value analysis knows which rows a query returns, whatever its row mapper is. The names are a library's. */
    private boolean isDatabaseOrLog() {
        if (site.call().name().endsWith("Mapper")
                || (QueryResults.maps(site.call().name())
                        && Libraries.ALL.accessesDatabase(site.frame().body().owner(site.call())))) {
            return true;
        }
        return site.frame().body().operations(site.call()).stream()
                .anyMatch(each -> each instanceof Operation.Runs || each instanceof Operation.Logs);
    }

    /** Whether the receiver is an unknown kind of container, such as a {@code SubmissionPublisher<Job>}. */
    private boolean isDeclaredForIt() {
        return !Lambdas.of(flow.module).isInvocation(site.frame().types(), site.call())
                && site.receiver().type().arguments().stream().anyMatch(new EpochObjects(flow.module)::carries);
    }

    /** A message may come back to any listener of its class. */
    private List<Member> subscribers(StaticType message) {
        List<String> types = flow.holders.classesOf(message);
        return flow.graph
                .members()
                .filter(each -> !each.method().annotations().isEmpty()
                        && !FrameworkCalls.of(flow.graph).isListener(each)
                        && flow.graph.methodAnnotations(each).anyMatch(Brokers::subscribes))
                .filter(each -> flow.module.methods().callee(each).parameterTypes().stream()
                        .limit(1)
                        .anyMatch(types::contains))
                .toList();
    }

    private void returnIt() {
        Callbacks.Flow kind = Callbacks.flow(site.call().name());
        if (kind != Callbacks.Flow.CONSUME && kind != Callbacks.Flow.MEASURE) {
            flow.reach(site);
        }
    }

    /** Returns whether the call has a known callback. */
    private boolean passToCallbacks() {
        CallSteps steps = new CallSteps(flow, site);
        boolean known = false;
        for (SearchPlace argument : site.arguments().toList()) {
            PossibleImplementations.Found found = new PossibleImplementations(flow).of(argument);
            found.closures().forEach(each -> steps.invoke(each, any -> true, any -> true));
            List<Member> methods = found.classes().stream()
                    .flatMap(new PossibleImplementations(flow)::calledByLibrary)
                    .toList();
            methods.forEach(each ->
                    IntStream.range(0, each.method().parameters().size()).forEach(i -> steps.enter(each, i)));
            known |= !found.closures().isEmpty() || !methods.isEmpty();
        }
        return known;
    }

    /** {@code pool.submit(task)} and {@code task.start()} */
    private void runTasks(SearchPlace object) {
        StaticType type = object.type();
        Stream.of(type, type.content())
                .flatMap(each -> flow.holders.classesOf(each).stream())
                .flatMap(new PossibleImplementations(flow)::calledByLibrary)
                .toList()
                .forEach(each -> new CallSteps(flow, site).enter(each, TypedBody.RECEIVER));
    }
}
