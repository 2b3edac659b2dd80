package dev.fencing.code.calls;

import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the methods in the sources that a call may reach through an event or the interface of a library. */
public final class FrameworkCalls {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final List<Member> listeners;
    private final Map<Member, List<CallGraph.Site>> publishers = new HashMap<>();

    private FrameworkCalls(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.listeners = module.files().stream()
                .flatMap(file -> graph.members(file).stream())
                .filter(each -> listenerAnnotations(each).findAny().isPresent())
                .toList();
    }

    public static FrameworkCalls of(CallGraph graph) {
        return graph.module().shared(FrameworkCalls.class, "", () -> new FrameworkCalls(graph));
    }

    /** Returns the resolved targets of a call or, if there are none, those that a library may invoke. */
    public List<Member> targets(TypedBody body, Expression.Call call) {
        if (!body.targets(call).isEmpty()) {
            return body.targets(call);
        }
        List<String> arguments =
                call.arguments().stream().map(each -> body.type(each).name()).toList();
        if (ThreadTransactions.publishesEvent(call.name())) {
            List<String> events = arguments.stream()
                    .flatMap(type -> module.withSupertypes(type).stream())
                    .toList();
            return listeners.stream()
                    .filter(each -> events(each).anyMatch(events::contains))
                    .toList();
        }
        // A field may hold any bean of its type, and a library may call what its argument overrides.
        Stream<Member> injected =
                body
                        .field(body.receiver(call))
                        .filter(field -> field.field().initializer().isEmpty())
                        .stream()
                        .flatMap(field -> module.implementations().named(body.owner(call)).stream())
                        .flatMap(type -> graph.declared(type.type().qualifiedName(), call.name()).stream());
        Stream<Member> passed = arguments.stream()
                .flatMap(type -> module.type(type).stream())
                .flatMap(in -> in.type().methods().stream()
                        .filter(method -> method.annotations().stream().anyMatch(each -> each.is("Override")))
                        .flatMap(method -> graph.declared(in.type().qualifiedName(), method.name()).stream()))
                .filter(each -> graph.overridden(each).findAny().isEmpty());
        return Stream.concat(injected, passed).toList();
    }

    /** Returns the resolved targets of a call, or the listeners that it runs before the transaction commits. */
    public List<Member> inPlace(TypedBody body, Expression.Call call) {
        return !body.targets(call).isEmpty() || !ThreadTransactions.publishesEvent(call.name())
                ? body.targets(call)
                : listeners.stream()
                        .filter(each -> isSynchronous(each) && mayReceive(each, body, call))
                        .toList();
    }

    /** Returns the calls that run a synchronous listener, or none if something else may run it too. */
    public List<CallGraph.Site> publishers(Member listener) {
        return listenerAnnotations(listener).findAny().isEmpty()
                ? List.of()
                : publishers.computeIfAbsent(listener, key -> {
                    boolean known = isSynchronous(listener)
                            && events(listener).allMatch(graph::isApplication)
                            && module.files().stream().noneMatch(file -> ThreadTransactions.reroutesEvents(file.text()))
                            // Spring publishes what a listener returns.
                            && listeners.stream()
                                    .allMatch(each -> each.method().isVoid()
                                            || isUnrelated(
                                                    listener,
                                                    module.qualified(
                                                            each.method().result(), each.in())))
                            && calls(ThreadTransactions.DEFERRED_EVENTS, listener)
                                    .isEmpty();
                    return known ? calls(Set.of(ThreadTransactions.PUBLISH_EVENT), listener) : List.of();
                });
    }

    private List<CallGraph.Site> calls(Set<String> methods, Member listener) {
        return methods.stream()
                .flatMap(module.mentions()::find)
                .map(NameIndex.Mention::member)
                .distinct()
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> methods.contains(call.name())
                                && body.targets(call).isEmpty()
                                && mayReceive(listener, body, call))
                        .map(call -> new CallGraph.Site(body.member(), call)))
                .toList();
    }

    private boolean mayReceive(Member listener, TypedBody body, Expression.Call call) {
        return call.arguments().stream()
                .anyMatch(each -> !isUnrelated(listener, body.type(each).name()));
    }

    private boolean isUnrelated(Member listener, String type) {
        return (graph.isApplication(type) || Names.isTextType(type))
                && events(listener)
                        .noneMatch(event -> module.withSupertypes(type).contains(event)
                                || module.withSupertypes(event).contains(type));
    }

    private boolean isSynchronous(Member listener) {
        return graph.annotations(listener).stream()
                        .flatMap(each -> graph.withMetaAnnotations(listener.in(), each))
                        .noneMatch(each -> BackgroundWork.isAsynchronous(Names.simple(each.type())))
                && listenerAnnotations(listener)
                        .allMatch(each -> ThreadTransactions.listensInTransaction(
                                Names.simple(each.type()), Attribute.constants(each, "phase")));
    }

    private Stream<String> events(Member listener) {
        return Stream.concat(
                        listener.method().parameters().stream().map(Parameter::type),
                        listenerAnnotations(listener)
                                .flatMap(each -> Stream.of("value", "classes")
                                        .flatMap(element -> Attribute.constants(each, element).stream())))
                .filter(type -> !type.isEmpty())
                .map(type -> module.qualified(type, listener.in()));
    }

    private static Stream<Annotation> listenerAnnotations(Member member) {
        return member.method().annotations().stream().filter(each -> ThreadTransactions.isEventListener(each.type()));
    }
}
