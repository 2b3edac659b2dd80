package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashSet;
import java.util.List;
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
                .filter(in -> isDeclared(graph, in))
                .forEach(in -> types.addAll(module.withSupertypes(in.type().qualifiedName())));
        BeanMethods.of(graph).ofType(type -> true).stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(module.resultOf(each)),
                        graph.body(each).syntax().results(each.method()).stream()
                                .map(result -> graph.body(each).type(result).name())))
                .forEach(type -> types.addAll(module.withSupertypes(type)));
    }

    public static Components of(CallGraph graph) {
        return graph.module().shared(Components.class, "", () -> new Components(graph));
    }

    /**
     * Returns the names of the bean that a method declares; none if they cannot be read. Those in its annotation
     * replace the method's.
     */
    public static List<String> namesOf(ProgramIndex module, Member bean) {
        List<Expression> given = bean.method().annotations().stream()
                .filter(each -> ThreadTransactions.declaresBean(Names.simple(each.type())))
                .flatMap(each -> Stream.of("value", "name").flatMap(element -> each.value(element).stream()))
                .flatMap(each -> Trees.elements(each).stream())
                .toList();
        return given.isEmpty()
                ? List.of(bean.method().name())
                : given.stream()
                        .flatMap(each -> module.strings(each, bean.in()).stream())
                        .toList();
    }

    /** Whether a method has or inherits {@code @Bean}. */
    public static boolean declaresBean(CallGraph graph, Member method) {
        return graph.methodAnnotations(method).anyMatch(ThreadTransactions::declaresBean);
    }

    /** Whether Spring is known not to intercept the calls of a bean method, so that each makes a new object. */
    public static boolean runsAtEachCall(Member bean) {
        List<Annotation> onClass = bean.in().type().annotations();
        if (SourceText.hasModifier(bean.in().file(), bean.method().span(), "static")
                || onClass.stream()
                        .anyMatch(each ->
                                Attribute.constants(each, "proxyBeanMethods").contains("false"))) {
            return true;
        }
        // A class without an annotation may be the base of a configuration.
        return Names.hasAnnotation(onClass, ThreadTransactions::declaresComponent)
                && !Names.hasAnnotation(onClass, name -> SpringTransactions.interceptsBeanMethods(name, Set.of()));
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

    /** Whether a class is annotated as a component. */
    public static boolean isDeclared(CallGraph graph, Known in) {
        return graph.withMetaAnnotations(in, in.type().annotations())
                .anyMatch(each -> ThreadTransactions.declaresComponent(Names.simple(each.type())));
    }
}
