package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@code @Bean} methods, and their names. */
public final class BeanMethods {

    private final CallGraph graph;
    private final List<Member> declared;
    private final List<Member> withOverrides;
    private final Map<Member, List<String>> names = new HashMap<>();

    private BeanMethods(CallGraph graph) {
        this.graph = graph;
        this.declared = graph.members()
                .filter(each -> graph.withMetaAnnotations(
                                each.in(), each.method().annotations())
                        .anyMatch(annotation -> ThreadTransactions.declaresBean(Names.simple(annotation.type()))))
                .toList();
        Set<String> methodNames =
                declared.stream().map(each -> each.method().name()).collect(Collectors.toSet());
        this.withOverrides = graph.members()
                .filter(each -> methodNames.contains(each.method().name())
                        && graph.methodAnnotations(each).anyMatch(ThreadTransactions::declaresBean))
                .toList();
    }

    public static BeanMethods of(CallGraph graph) {
        return graph.module().shared(BeanMethods.class, "", () -> new BeanMethods(graph));
    }

    /** Returns the methods that may create a bean of some types, including overrides without the annotation. */
    public List<Member> ofType(Predicate<String> type) {
        return withOverrides.stream()
                .filter(each -> type.test(graph.module().resultOf(each)))
                .toList();
    }

    /** Whether a field or parameter of a fitting type may get a bean, because it names no other one. */
    public boolean mayInject(Member bean, Known in, String name, List<Annotation> annotations) {
        return graph.module().runTogether(in, bean.in())
                && qualifier(in, annotations)
                        .map(each -> hasName(bean, each))
                        .orElseGet(() -> hasName(bean, name)
                                || isPrimary(bean)
                                || (!Names.isTextType(bean.method().result())
                                        && declared.stream()
                                                .noneMatch(each -> hasName(each, name)
                                                        && each.method()
                                                                .result()
                                                                .equals(bean.method()
                                                                        .result()))));
    }

    /** Returns what the annotations of a field or parameter ask for. An own qualifier counts if a bean has it. */
    public Optional<String> qualifier(Known in, List<Annotation> annotations) {
        return new Qualifiers(graph)
                .of(in, annotations).stream()
                        .filter(each -> each.isName() || isDeclared(each.text()))
                        .map(Qualifiers.Qualifier::text)
                        .findFirst();
    }

    /** The qualifier of a setter applies to its parameter. That of a bean method names the bean itself. */
    public List<Annotation> qualifiers(Member member, Parameter parameter) {
        return contains(member)
                ? parameter.annotations()
                : Stream.concat(parameter.annotations().stream(), member.method().annotations().stream())
                        .toList();
    }

    /** Returns the methods that have a name or qualifier, or that create the persistence unit of that name. */
    List<Member> named(String name) {
        return declared.stream()
                .filter(each -> hasName(each, name) || hasUnit(each, name))
                .toList();
    }

    public List<Member> all() {
        return declared;
    }

    public boolean contains(Member method) {
        return declared.contains(method);
    }

    /** Whether a call of a bean method makes a second pool, because Spring does not intercept it. */
    public boolean makesNewPool(Member method) {
        return DataSources.isPool(method.method().result()) && contains(method) && Components.runsAtEachCall(method);
    }

    /** Returns the annotations, as they are written, that let a bean exist only in some deployments. */
    public List<String> conditions(Member bean) {
        return graph.annotations(bean).stream()
                .filter(each -> DataSources.isCondition(Names.simple(each.type())))
                .map(each -> SourceText.compact(bean.in().file(), each.span()))
                .toList();
    }

    public boolean isDeclared(String name) {
        return declared.stream().anyMatch(each -> hasName(each, name));
    }

    public boolean isPrimary(Member bean) {
        return graph.methodAnnotations(bean).anyMatch(DataSources::isPrimary);
    }

    public boolean hasName(Member bean, String name) {
        return names(bean).anyMatch(name::equals);
    }

    /** An entity manager is injected by the name of its persistence unit. */
    private boolean hasUnit(Member factory, String name) {
        List<Expression.Call> calls = graph.body(factory).syntax().calls();
        // A unit whose pool is set out of view counts as undeclared, and so as another pool.
        return calls.stream().anyMatch(call -> DataSources.setsPool(call.name()))
                && calls.stream()
                        .filter(call -> call.name().equals("persistenceUnit")
                                || call.name().equals("setPersistenceUnitName"))
                        .flatMap(call -> call.arguments().stream())
                        .anyMatch(each ->
                                graph.module().strings(each, factory.in()).contains(name));
    }

    public boolean hasDefaultName(Member bean) {
        return names(bean).anyMatch(DataSources::isDefaultBean);
    }

    private Stream<String> names(Member bean) {
        return names.computeIfAbsent(bean, this::findNames).stream();
    }

    private List<String> findNames(Member bean) {
        return Stream.concat(
                        Components.namesOf(graph.module(), bean).stream(),
                        new Qualifiers(graph)
                                .of(bean.in(), bean.method().annotations()).stream()
                                        .map(Qualifiers.Qualifier::text))
                .toList();
    }
}
