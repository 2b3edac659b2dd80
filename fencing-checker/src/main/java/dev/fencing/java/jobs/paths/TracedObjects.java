package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The classes of the objects whose fields one trace of a pool has read. DAOs on different pools often share a base
 * class, and each passes its own template to {@code super}. The field in the base class then has the pool of the
 * object's own class, and not that of its siblings.
 *
 * <p>Code in the base class itself does not show the object's class, so nothing is known about its subclasses.
 */
final class TracedObjects {

    private final CallGraph graph;
    private final Set<String> classes = new TreeSet<>();
    private final List<Mention> constructorParameters = new ArrayList<>();

    TracedObjects(CallGraph graph) {
        this.graph = graph;
    }

    /** Whether Spring does not inject a parameter, because a subclass passes it and the base class is no bean. */
    boolean isOnlyFromSubclass(Mention use) {
        return !passedToSuper(use).isEmpty()
                && !Components.isDeclared(graph, use.member().in());
    }

    /** Notes a value of the trace, and returns the arguments of {@code super(…)} that it adds to the trace. */
    List<Mention> add(Mention use) {
        if (isConstructorParameter(use)) {
            constructorParameters.add(use);
            return passedToSuper(use);
        }
        int known = classes.size();
        addOwnerOf(use);
        // The trace may reach a base class's constructor before it has met each object that runs it.
        return classes.size() == known
                ? List.of()
                : constructorParameters.stream()
                        .flatMap(each -> passedToSuper(each).stream())
                        .toList();
    }

    private boolean isConstructorParameter(Mention use) {
        return use.member().isConstructor() && graph.parameter(use) >= 0;
    }

    /** Notes the object in an expression such as {@code jdbc}, {@code jdbc()} or {@code orders.jdbc()}. */
    private void addOwnerOf(Mention use) {
        TypedBody body = graph.body(use.member());
        boolean hasReceiver = use.at() instanceof Expression.Call || use.at() instanceof Expression.Select;
        if (hasReceiver && !Trees.isItself(body.receiver(use.at()))) {
            classes.add(body.type(body.receiver(use.at())).name());
        } else if (hasReceiver || body.field(use.at()).isPresent()) {
            graph.module()
                    .withEnclosing(use.member().in())
                    .forEach(each -> classes.add(each.type().qualifiedName()));
        }
    }

    /** Returns what the constructors of these objects pass to {@code super(…)} for a constructor's parameter. */
    private List<Mention> passedToSuper(Mention use) {
        if (!isConstructorParameter(use)) {
            return List.of();
        }
        return classes.stream()
                .filter(each -> graph.module().isSubtype(each, use.member().className()))
                .flatMap(graph.module()::hierarchyOf)
                .flatMap(Known::methods)
                .filter(Member::isConstructor)
                .flatMap(constructor -> passedToSuper(graph.body(constructor), use))
                .toList();
    }

    private Stream<Mention> passedToSuper(TypedBody constructor, Mention parameter) {
        return constructor.syntax().calls().stream()
                .filter(call ->
                        call.name().equals("super") && constructor.targets(call).contains(parameter.member()))
                .flatMap(call -> constructor.operands(call, graph.parameter(parameter), false).stream())
                .map(argument -> new Mention(constructor.member(), argument));
    }
}
