package dev.fencing.java.checks.paths;

import dev.fencing.java.flow.carriers.Arrival;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.stream.Stream;

/**
 * The task or event that a trigger starts. A helper starts whatever it is given, so only some of its callers count.
 *
 * <pre>{@code
 * background.run(() -> stock.set(count));   // in a request
 * background.run(() -> log.info("done"));   // in a job, which does not trigger that write
 * }</pre>
 */
sealed interface TriggerPayload {

    /** Returns the payload as a call of its member sees it, or nothing if that call passes another one. */
    Stream<TriggerPayload> at(CallGraph graph, Member caller, Expression.Call call);

    /** A payload that does not depend on the callers. */
    enum Own implements TriggerPayload {
        KNOWN,
        /** The code may also start another task or event instead. */
        POSSIBLE;

        @Override
        public Stream<TriggerPayload> at(CallGraph graph, Member caller, Expression.Call call) {
            return Stream.of(this);
        }
    }

    /**
     * A task that a member gets from its callers.
     *
     * @param maker the member that creates it
     * @param type its class, or an empty string for a lambda
     */
    record Task(Member maker, String type, Arrival arrival) implements TriggerPayload {

        /** Returns the payload of a call that has the task among its operands. */
        TriggerPayload in(CallGraph graph, Member member, Expression.Call call) {
            TypedBody body = graph.body(member);
            if (Stream.concat(Stream.of(body.receiver(call)), call.arguments().stream())
                    .anyMatch(operand -> isAlwaysTask(graph, new Mention(member, operand)))) {
                return Own.KNOWN;
            } else if (!arrival.isForAnyCaller()) {
                return this;
            }
            // A task from a queue or a registry may be anybody's.
            return member.equals(maker) ? Own.KNOWN : Own.POSSIBLE;
        }

        @Override
        public Stream<TriggerPayload> at(CallGraph graph, Member caller, Expression.Call call) {
            return arrival.through(caller, call).map(each -> new Task(maker, type, each).in(graph, caller, call));
        }

        private boolean isAlwaysTask(CallGraph graph, Mention operand) {
            if (type.isEmpty()) {
                return false;
            }
            List<Mention> origins = ProxyTracer.of(graph).origins(operand.member(), operand.at());
            return hasType(graph, operand)
                    || (!origins.isEmpty() && origins.stream().allMatch(each -> hasType(graph, each)));
        }

        private boolean hasType(CallGraph graph, Mention value) {
            String actual =
                    graph.body(value.member()).type(value.at()).content().name();
            return graph.module().isSubtype(actual, type);
        }
    }

    /** An event that a member gets in a parameter, whose type does not show whether the listener receives it. */
    record Event(Member listener, int position) implements TriggerPayload {

        @Override
        public Stream<TriggerPayload> at(CallGraph graph, Member caller, Expression.Call call) {
            TypedBody body = graph.body(caller);
            boolean passesArguments = !body.targets(call).isEmpty()
                    || ThreadTransactions.eventMethods().contains(call.name());
            // A method reference shows only the first of its arguments.
            if (!passesArguments || position >= call.arguments().size()) {
                return Stream.of(Own.POSSIBLE);
            }
            Expression event = call.arguments().get(position);
            return isReceived(graph, body.type(event).name())
                    ? Stream.of(received())
                    : body.syntax().sources().ends(event).stream()
                            .flatMap(each -> of(graph, new Mention(caller, each)));
        }

        /** Spring also selects a listener by its type arguments, which the event tells only at run time. */
        private TriggerPayload received() {
            boolean isGeneric = listener.method().parameters().stream()
                    .anyMatch(each -> !each.arguments().isEmpty());
            return isGeneric ? Own.POSSIBLE : Own.KNOWN;
        }

        private boolean isReceived(CallGraph graph, String type) {
            return FrameworkCalls.of(graph)
                    .events(listener)
                    .anyMatch(each -> graph.module().isSubtype(type, each));
        }

        private Stream<TriggerPayload> of(CallGraph graph, Mention event) {
            String type = graph.body(event.member()).type(event.at()).name();
            if (isReceived(graph, type)) {
                return Stream.of(received());
            } else if (FrameworkCalls.of(graph).isUnrelated(listener, type)) {
                return Stream.empty();
            }
            int parameter = graph.parameter(event);
            return Stream.of(parameter < 0 ? Own.POSSIBLE : new Event(listener, parameter));
        }
    }
}
