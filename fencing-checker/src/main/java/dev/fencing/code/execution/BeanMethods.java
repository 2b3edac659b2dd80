package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.library.DataSources;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the {@code @Bean} methods, and selects among them as Spring does. To trace a bean gives the expressions that
 * create it, or nothing if the bean is, or may be on, a pool other than the application's own.
 */
public final class BeanMethods {

    /** An annotation of the application that is a qualifier gets a name that no bean can have. */
    private static final String OWN = "@";

    private final CallGraph graph;
    private final List<Member> declared;
    private final List<Member> withOverrides;
    private final List<Member> pools;

    private BeanMethods(CallGraph graph) {
        this.graph = graph;
        this.declared = graph.members()
                .filter(each -> graph.withMetaAnnotations(
                                each.in(), each.method().annotations())
                        .anyMatch(annotation -> ThreadTransactions.declaresBean(Names.simple(annotation.type()))))
                .toList();
        Set<String> names = declared.stream().map(each -> each.method().name()).collect(Collectors.toSet());
        this.withOverrides = graph.members()
                .filter(each -> names.contains(each.method().name())
                        && graph.methodAnnotations(each).anyMatch(ThreadTransactions::declaresBean))
                .toList();
        this.pools = declared.stream().filter(BeanMethods::isPool).toList();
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

    /** Traces what Spring injects into a field or parameter. */
    public Optional<Stream<Mention>> injected(Known in, String type, String name, List<Annotation> annotations) {
        Optional<String> qualifier = qualifier(in, annotations);
        List<Member> ofType = declared.stream()
                .filter(each -> graph.module().runTogether(in, each.in()))
                .filter(each -> Names.simple(each.method().result()).equals(Names.simple(type))
                        || (DataSources.isPool(type) && isPool(each))
                        || (qualifier.isPresent()
                                && DataSources.isTemplateOf(each.method().result(), type)))
                .toList();
        // A pool and its template may share a qualifier, and so may two templates.
        List<Member> candidates = ofType.stream()
                .filter(bean -> askedFor(in, annotations).allMatch(each -> hasName(bean, each)))
                .toList();
        if (qualifier.isPresent() && candidates.isEmpty()) {
            return named(qualifier.get());
        }
        List<Member> primary = candidates.stream().filter(this::isPrimary).toList();
        List<Member> byName =
                candidates.stream().filter(each -> hasName(each, name)).toList();
        if (primary.isEmpty()
                && byName.isEmpty()
                && candidates.equals(ofType)
                && areAlternatives(candidates)
                && Names.simple(type).equals("DataSource")) {
            // The application starts only while one of these pools is active, which is then the job's.
            return Optional.of(Stream.empty());
        }
        boolean nameFirst = !byName.isEmpty()
                && (primary.isEmpty() || Names.hasAnnotation(annotations, DataSources::injectsByName));
        return results(nameFirst ? byName : primary.isEmpty() ? candidates : primary);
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
        return askedFor(in, annotations).findFirst();
    }

    private Stream<String> askedFor(Known in, List<Annotation> annotations) {
        return namesIn(in, annotations).filter(each -> !each.startsWith(OWN) || isDeclared(each));
    }

    private Stream<String> namesIn(Known in, List<Annotation> annotations) {
        return annotations.stream()
                .flatMap(written -> graph.withMetaAnnotations(in, written)
                        .flatMap(each -> DataSources.qualifier(Names.simple(each.type())).stream()
                                .map(element -> graph.module().string(each, element, in))
                                .map(name -> name.isEmpty() && !each.equals(written) ? ownName(in, written) : name)))
                .filter(each -> !each.isEmpty());
    }

    private String ownName(Known in, Annotation qualifier) {
        String values = qualifier.values().keySet().stream()
                .sorted()
                .map(element -> graph.module().strings(qualifier, element, in).stream()
                        .findFirst()
                        .orElse(String.join(", ", Attribute.constants(qualifier, element))))
                .collect(Collectors.joining(", "));
        return OWN + graph.module().qualified(qualifier.type(), in) + (values.isEmpty() ? "" : "(" + values + ")");
    }

    /** The qualifier of a setter applies to its parameter. That of a bean method names the bean itself. */
    public List<Annotation> qualifiers(Member member, Parameter parameter) {
        return contains(member)
                ? parameter.annotations()
                : Stream.concat(parameter.annotations().stream(), member.method().annotations().stream())
                        .toList();
    }

    /** Traces the bean of a name. One that the sources do not declare is on another pool, unless Boot creates it. */
    public Optional<Stream<Mention>> named(String name) {
        List<Member> found = declared.stream()
                .filter(each -> hasName(each, name) || hasUnit(each, name))
                .toList();
        return found.isEmpty() && !DataSources.isDefaultBean(name) ? Optional.empty() : results(found);
    }

    public List<Member> all() {
        return declared;
    }

    public boolean contains(Member method) {
        return declared.contains(method);
    }

    /** Whether a call of a bean method makes a second pool, because Spring does not intercept it. */
    public boolean makesNewPool(Member method) {
        return isPool(method) && contains(method) && Components.runsAtEachCall(method);
    }

    private boolean areAlternatives(List<Member> beans) {
        return beans.stream().noneMatch(each -> conditions(each).isEmpty());
    }

    /** Returns the annotations, as they are written, that let a bean exist only in some deployments. */
    public List<String> conditions(Member bean) {
        return graph.annotations(bean).stream()
                .filter(each -> DataSources.isCondition(Names.simple(each.type())))
                .map(each -> SourceText.compact(bean.in().file(), each.span()))
                .toList();
    }

    public List<Member> pools() {
        return pools;
    }

    public boolean isDeclared(String name) {
        return declared.stream().anyMatch(each -> hasName(each, name));
    }

    /** Traces the results of methods, which need not declare beans. */
    public Optional<Stream<Mention>> results(List<Member> methods) {
        boolean other = methods.stream()
                .filter(pools::contains)
                .anyMatch(pool -> hasRival(pool) && !isPrimary(pool) && !hasDefaultName(pool));
        return other
                ? Optional.empty()
                : Optional.of(
                        methods.stream().filter(each -> !pools.contains(each)).flatMap(graph::results));
    }

    private boolean hasRival(Member pool) {
        return pools.stream()
                .anyMatch(other -> !other.equals(pool) && graph.module().runTogether(pool.in(), other.in()));
    }

    private static boolean isPool(Member bean) {
        return DataSources.isPool(bean.method().result());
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
        return Stream.concat(
                Components.namesOf(graph.module(), bean).stream(),
                namesIn(bean.in(), bean.method().annotations()));
    }
}
