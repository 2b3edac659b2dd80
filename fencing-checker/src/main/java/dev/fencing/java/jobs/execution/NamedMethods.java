package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.Invokers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the methods that one of Spring's invokers calls by their names.
 *
 * <pre>{@code
 * factory.setTargetObject(sweeper);
 * factory.setTargetMethod("sweep");
 * }</pre>
 */
public final class NamedMethods {

    /** What the code gives to one invoker, or to one step of a flow. */
    private record Invoker(String type, List<Expression> objects, List<Expression> names) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Set<Member> certain = new HashSet<>();
    private final Set<Member> possible = new HashSet<>();
    private final Set<String> ofUnknownObjects = new HashSet<>();

    private NamedMethods(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        module.files().stream()
                .filter(file -> Invokers.isNamedIn(file.text()))
                .flatMap(file -> graph.members(file).stream())
                .forEach(member -> invokers(graph.body(member)).forEach(each -> addForEachCaller(member, each)));
    }

    public static NamedMethods of(CallGraph graph) {
        return graph.module().shared(NamedMethods.class, "", () -> new NamedMethods(graph));
    }

    /** Whether the sources settle that an invoker runs this method, and no namesake. */
    public boolean isInvoked(Member member) {
        return certain.contains(member);
    }

    boolean mayBeInvoked(Member member) {
        return possible.contains(member)
                || ofUnknownObjects.contains(member.method().name());
    }

    private List<Invoker> invokers(TypedBody body) {
        Map<Span, Invoker> found = new HashMap<>();
        for (Expression.Call call : body.syntax().calls()) {
            List<Expression> arguments = call.arguments();
            List<Expression> chain = body.syntax().chain(body.receiver(call)).toList();
            // Without a class path, only the first step of a flow has a type, and none has in a lambda.
            Optional<String> type = Stream.concat(
                            chain.stream().map(each -> body.type(each).name()),
                            Stream.of(module.resultOf(body.member())).filter(Invokers::isFlow))
                    .flatMap(each -> module.withSupertypes(each).stream())
                    .filter(each -> Invokers.isNamedIn(each) && !graph.isApplication(each))
                    .findFirst();
            if (type.isEmpty() || arguments.isEmpty() || !body.targets(call).isEmpty()) {
                continue;
            }
            boolean isNew = call.name().equals(BodySyntax.CONSTRUCTOR);
            boolean takesBoth = isNew || Invokers.isFlow(type.get());
            Invoker invoker = found.computeIfAbsent(
                    takesBoth ? call.span() : chain.get(chain.size() - 1).span(),
                    key -> new Invoker(type.get(), new ArrayList<>(), new ArrayList<>()));
            if (Invokers.takesName(call.name())) {
                invoker.names().add(arguments.get(arguments.size() - 1));
            } else if (isNew || Invokers.takesObject(call.name()) || (takesBoth && arguments.size() > 1)) {
                invoker.objects().add(arguments.get(0));
                arguments.stream().skip(1).limit(1).forEach(invoker.names()::add);
            }
        }
        return List.copyOf(found.values());
    }

    /** A helper may create the invoker from its parameters. Each caller then has a pair of its own. */
    private void addForEachCaller(Member member, Invoker invoker) {
        if (graph.callers(member).isEmpty()) {
            add(member, invoker, value -> value);
        }
        for (CallGraph.Site site : graph.callers(member)) {
            add(member, invoker, value -> {
                int position = graph.parameter(value);
                return position < 0 || position >= site.call().arguments().size()
                        ? value
                        : new Mention(site.caller(), site.call().arguments().get(position));
            });
        }
    }

    private void add(Member in, Invoker invoker, UnaryOperator<Mention> passed) {
        List<String> classes = invoker.objects().stream()
                .map(each -> passed.apply(new Mention(in, each)))
                .map(each -> graph.body(each.member()).type(each.at()).name())
                .filter(graph::isApplication)
                .toList();
        List<String> names = invoker.names().isEmpty()
                ? List.of(Invokers.defaultMethod(invoker.type()))
                : invoker.names().stream()
                        .flatMap(each -> strings(passed.apply(new Mention(in, each))))
                        .toList();
        for (String name : names) {
            // The name of a static method begins with its class.
            List<String> owners = name.contains(".") ? List.of(Names.parent(name)) : classes;
            if (owners.isEmpty()) {
                ofUnknownObjects.add(name);
            }
            List<Member> methods = methods(owners, Names.simple(name), invoker.type());
            possible.addAll(methods);
            // An inherited method may also serve other subclasses, and a fenced job may launch a step.
            if (methods.size() == 1 && !name.isEmpty() && !Invokers.isOfStep(invoker.type())) {
                methods.stream()
                        .filter(each -> graph.subtypes(each.className()).count() < 2)
                        .forEach(certain::add);
            }
        }
    }

    /** Returns the methods of a name that objects of some classes run; all of them if the name is empty. */
    private List<Member> methods(List<String> classes, String name, String invoker) {
        List<Member> all = classes.stream()
                .flatMap(graph::withSubtypes)
                .flatMap(type -> graph.applicationTypes(type)
                        .flatMap(Known::methods)
                        .filter(each -> name.isEmpty() || each.method().name().equals(name))
                        .flatMap(each -> graph.selected(type, module.methods().callee(each)).stream()))
                .filter(each -> !each.method().isPrivate())
                .distinct()
                .toList();
        // Only a repository or a mapper runs a method without a body.
        List<Member> running = preferring(all, Member::hasBody);
        return Invokers.passesArguments(invoker)
                ? running
                : preferring(
                        running,
                        each -> name.isEmpty() || each.method().parameters().isEmpty());
    }

    private static List<Member> preferring(List<Member> all, Predicate<Member> wanted) {
        return all.stream().anyMatch(wanted) ? all.stream().filter(wanted).toList() : all;
    }

    /** Returns the values of a string, with an empty one for each that is unknown. */
    private Stream<String> strings(Mention value) {
        return graph.body(value.member()).syntax().sources().ends(value.at()).stream()
                .map(each -> module.strings(each, value.member().in()).stream()
                        .findFirst()
                        .orElse(""));
    }
}
