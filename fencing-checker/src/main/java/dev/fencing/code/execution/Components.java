package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.library.RequestHandlers;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.SourceText;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the classes whose objects Spring creates, and so can give a proxy. */
public final class Components {

    private final CallGraph graph;
    private final Set<String> types = new HashSet<>();

    private Components(CallGraph graph) {
        this.graph = graph;
        ProgramIndex module = graph.module();
        module.allTypes()
                .filter(this::isDeclared)
                .forEach(in -> types.addAll(module.withSupertypes(in.type().qualifiedName())));
        module.files().stream()
                .filter(file -> SourceText.contains(file, "Bean"))
                .flatMap(file -> graph.members(file).stream())
                .filter(each -> graph.methodAnnotations(each).anyMatch(ThreadTransactions::declaresBean))
                .flatMap(each -> Stream.concat(
                        Stream.of(module.resultOf(each)),
                        graph.body(each).syntax().results(each.method()).stream()
                                .map(result -> graph.body(each).type(result).name())))
                .forEach(type -> types.addAll(module.withSupertypes(type)));
    }

    public static Components of(CallGraph graph) {
        return graph.module().shared(Components.class, "", () -> new Components(graph));
    }

    /** Whether the sources declare any bean. If not, they call {@code NonJobWrite} themselves, and need no proxy. */
    public boolean areUsed() {
        return !types.isEmpty();
    }

    /** Whether a class is that of a bean, or is inherited by one. */
    public boolean contains(String type) {
        return types.contains(type);
    }

    /** Whether an annotation on a method takes effect. */
    public boolean mayIntercept(Member member) {
        return Entities.of(graph.module()).below(member.className()).isEmpty()
                && (!areUsed()
                        || ((contains(member.className())
                                        || graph.methodAnnotations(member).anyMatch(RequestHandlers::isHandler))
                                && !member.isConstructor()
                                && !member.method().isPrivate()
                                && !member.method().isFinal()
                                && !new FencedJobMethods(graph).isLifecycleCallback(member)));
    }

    private boolean isDeclared(Known in) {
        return graph.withMetaAnnotations(in, in.type().annotations())
                .anyMatch(each -> ThreadTransactions.declaresComponent(Names.simple(each.type())));
    }
}
