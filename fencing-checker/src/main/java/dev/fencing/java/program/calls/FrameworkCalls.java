package dev.fencing.java.program.calls;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.TypeIndex;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the methods in the sources that a call may reach through an event or the interface of a library. */
public final class FrameworkCalls {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final List<Member> listeners;
    private final TypeIndex byEvent;
    /** The listeners and the methods of aggregates whose results Spring publishes. */
    private final List<Member> returning;

    private final TypeIndex byResult;
    private final Map<List<String>, CallTargets> receivers = new HashMap<>();
    private final Map<CallTargets, CallTargets> synchronous = new HashMap<>();
    private final Map<Map.Entry<String, String>, CallTargets> injected = new HashMap<>();
    private final boolean rerouted;

    private FrameworkCalls(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        List<Member> members = graph.members().toList();
        this.listeners = members.stream().filter(this::isListener).toList();
        this.byEvent = new TypeIndex(module);
        for (int i = 0; i < listeners.size(); i++) {
            for (String event : events(listeners.get(i)).toList()) {
                byEvent.add(i, event);
            }
        }
        Stream<Member> aggregates = members.stream()
                .filter(each -> Names.hasAnnotation(each.method().annotations(), ThreadTransactions::returnsEvents));
        this.returning = Stream.concat(listeners.stream(), aggregates)
                .filter(each -> !each.method().isVoid())
                .toList();
        this.byResult = new TypeIndex(module);
        for (int i = 0; i < returning.size(); i++) {
            String event = returnedEvent(returning.get(i));
            if (isDefinite(event)) {
                byResult.add(i, event);
            } else {
                byResult.addUnknown(i);
            }
        }
        this.rerouted = module.files().stream()
                .filter(file -> ThreadTransactions.reroutesEvents(file.text()))
                .anyMatch(file -> file.types().stream()
                        .anyMatch(type -> ThreadTransactions.reroutesEvents(SourceText.code(file, type.span()))));
    }

    public static FrameworkCalls of(CallGraph graph) {
        return graph.module().shared(FrameworkCalls.class, "", () -> new FrameworkCalls(graph));
    }

    /** Returns the resolved targets of a call or, if there are none, those that a library may invoke. */
    public List<Member> targets(TypedBody body, Expression.Call call) {
        if (!body.targets(call).isEmpty()) {
            return body.targets(call);
        }
        List<String> arguments = argumentTypes(body, call);
        if (ThreadTransactions.publishesEvent(call.name())) {
            List<String> events = arguments.stream()
                    .flatMap(type -> module.withSupertypes(type).stream())
                    .toList();
            return related(listeners, byEvent, arguments).stream()
                    .filter(each -> events(each).anyMatch(events::contains))
                    .toList();
        }
        // A library may call what its argument overrides.
        Stream<Member> passed = arguments.stream()
                .flatMap(type -> module.type(type).stream())
                .flatMap(in -> in.type().methods().stream()
                        .filter(method -> Trees.hasAnnotation(method.annotations(), "Override"))
                        .flatMap(method -> graph.declared(in.type().qualifiedName(), method.name()).stream()))
                .filter(each -> graph.overridden(each).findAny().isEmpty());
        return Stream.concat(injected(body, call).stream(), passed).toList();
    }

    /** Returns the implementations of a library's method that is called on a field, which may hold any bean. */
    public CallTargets injected(TypedBody body, Expression.Call call) {
        if (body.field(body.receiver(call))
                .filter(field -> field.field().initializer().isEmpty())
                .isEmpty()) {
            return CallTargets.NONE;
        }
        return injected.computeIfAbsent(
                Map.entry(body.owner(call), call.name()),
                key -> CallTargets.of(module.implementations().named(key.getKey()).stream()
                        .flatMap(type -> graph.declared(type.type().qualifiedName(), call.name()).stream())
                        .toList()));
    }

    /** Returns the resolved targets of a call, or the listeners that it runs before the transaction commits. */
    public List<Member> inPlace(TypedBody body, Expression.Call call) {
        return !body.targets(call).isEmpty() || !ThreadTransactions.publishesEvent(call.name())
                ? body.targets(call)
                : synchronous.computeIfAbsent(receivers(body, call), all -> all.filter(this::isSynchronous));
    }

    /** Returns the listeners that may receive an argument of a call. */
    public CallTargets receivers(TypedBody body, Expression.Call call) {
        return receivers.computeIfAbsent(argumentTypes(body, call), this::findReceivers);
    }

    public List<Member> listeners() {
        return listeners;
    }

    public boolean isListener(Member member) {
        return listenerAnnotations(member).findAny().isPresent()
                || (ThreadTransactions.receivesEvent(member.method().name())
                        && member.method().parameters().size() == 1);
    }

    /** Whether the application may deliver every event on another thread. */
    public boolean isRerouted() {
        return rerouted;
    }

    /** Whether a listener runs before its publisher commits, unless it is asynchronous. */
    public boolean runsBeforeCommit(Member listener) {
        return listenerAnnotations(listener)
                .allMatch(each -> ThreadTransactions.listensInTransaction(
                        Names.simple(each.type()), Attribute.constants(each, "phase")));
    }

    /** Whether a listener certainly waits for the end of its publisher's transaction. */
    public boolean runsAfterTransaction(Member listener) {
        return !runsBeforeCommit(listener)
                && listenerAnnotations(listener)
                        .allMatch(each -> each.is("TransactionalEventListener")
                                || BackgroundWork.isAsynchronous(Names.simple(each.type())));
    }

    /** Whether Spring publishes the result of another listener, or of an aggregate's method, to a listener. */
    public boolean receivesResults(Member listener) {
        return returningTo(listener).findAny().isPresent();
    }

    /** Returns the listeners and the methods of aggregates whose results a listener may receive. */
    public Stream<Member> returningTo(Member listener) {
        List<String> events = events(listener).toList();
        // A result of an unknown type may be any event, even for a listener that names none.
        return (events.isEmpty() ? returning : related(returning, byResult, events))
                .stream().filter(each -> !isUnrelated(listener, returnedEvent(each)));
    }

    private String returnedEvent(Member member) {
        Method method = member.method();
        return module.qualified(method.resultArguments().stream().findFirst().orElse(method.result()), member.in());
    }

    private CallTargets findReceivers(List<String> types) {
        List<Member> candidates =
                types.stream().allMatch(this::isDefinite) ? related(listeners, byEvent, types) : listeners;
        return CallTargets.of(candidates)
                .filter(listener -> types.stream().anyMatch(type -> !isUnrelated(listener, type)));
    }

    private static List<Member> related(List<Member> members, TypeIndex index, List<String> types) {
        BitSet found = new BitSet();
        types.forEach(type -> found.or(index.related(type)));
        return TypeIndex.select(members, found);
    }

    private static List<String> argumentTypes(TypedBody body, Expression.Call call) {
        return call.arguments().stream().map(each -> body.type(each).name()).toList();
    }

    /** Whether the supertypes and subtypes of an event's type are known. */
    private boolean isDefinite(String type) {
        return graph.isApplication(type) || Names.isTextType(type);
    }

    /** Whether a listener certainly receives no event of a type. */
    public boolean isUnrelated(Member listener, String type) {
        return isDefinite(type) && events(listener).noneMatch(event -> module.areRelated(type, event));
    }

    private boolean isSynchronous(Member listener) {
        return graph.withMetaAnnotations(listener.in(), graph.annotations(listener))
                        .noneMatch(each -> BackgroundWork.isAsynchronous(Names.simple(each.type())))
                && runsBeforeCommit(listener);
    }

    /** Returns the types of the events that a listener receives. */
    public Stream<String> events(Member listener) {
        return Stream.concat(
                        listener.method().parameters().stream().map(Parameter::type),
                        listenerAnnotations(listener)
                                .flatMap(each -> Stream.of("value", "classes")
                                        .flatMap(element -> Attribute.constants(each, element).stream())))
                .filter(type -> !type.isEmpty())
                .map(type -> module.qualified(type, listener.in()));
    }

    private Stream<Annotation> listenerAnnotations(Member member) {
        return graph.withMetaAnnotations(member.in(), member.method().annotations())
                .filter(each -> ThreadTransactions.isEventListener(Names.simple(each.type())));
    }
}
