package dev.fencing.code.calls;

import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import java.util.List;
import java.util.stream.Stream;

/** Finds the methods in the sources that a call may reach through an event or the interface of a library. */
public final class FrameworkCalls {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final List<Member> listeners;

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

    private Stream<String> events(Member listener) {
        return Stream.concat(
                        listener.method().parameters().stream().map(Parameter::type),
                        listenerAnnotations(listener)
                                .flatMap(each -> each.values().keySet().stream()
                                        .flatMap(element -> Attribute.constants(each, element).stream())))
                .filter(type -> !type.isEmpty())
                .map(type -> module.qualified(type, listener.in()));
    }

    private static Stream<Annotation> listenerAnnotations(Member member) {
        return member.method().annotations().stream().filter(each -> ThreadTransactions.isEventListener(each.type()));
    }
}
