package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the beans that may be a pool or lead to one: those of bean methods, and components that extend a client. */
public final class Beans {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final BeanMethods methods;
    private final Map<Member, Bean> byMethod = new LinkedHashMap<>();
    private final List<Bean> all = new ArrayList<>();
    private final List<Bean> pools;
    private final Map<String, List<Bean>> byType = new HashMap<>();
    private final Map<String, Boolean> isClient = new HashMap<>();

    private Beans(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.methods = BeanMethods.of(graph);
        methods.all().forEach(each -> byMethod.put(each, ofMethod(each)));
        all.addAll(byMethod.values());
        module.allTypes()
                .filter(in -> !in.isAbstract()
                        && !in.isInterface()
                        && Components.isDeclared(graph, in)
                        && isClient(in.type().qualifiedName()))
                .forEach(in -> all.add(ofComponent(in)));
        // Beside a single pool, a wrapper leads to the same database. Beside several, a primary one has the leases.
        boolean hasSeveral = all.stream().filter(this::hasOwnPool).count() > 1;
        this.pools = all.stream()
                .filter(each -> hasOwnPool(each) || (hasSeveral && each.isPrimary() && isWrapper(each.type())))
                .toList();
    }

    public static Beans of(CallGraph graph) {
        return graph.module().shared(Beans.class, "", () -> new Beans(graph));
    }

    /** Returns the beans that may be in one application with a class. */
    Stream<Bean> beside(Known in) {
        return all.stream().filter(each -> module.runTogether(in, each.in()));
    }

    /** Returns those of them that may have a type. */
    List<Bean> beside(Known in, String type) {
        List<Bean> ofType = byType.computeIfAbsent(
                type,
                key -> all.stream()
                        .filter(each -> hasType(each, type) != UncertainMatch.NEVER)
                        .toList());
        return ofType.stream().filter(each -> module.runTogether(in, each.in())).toList();
    }

    public Optional<Bean> declaredBy(Member method) {
        return Optional.ofNullable(byMethod.get(method));
    }

    public List<Bean> pools() {
        return pools;
    }

    /** Whether the objects of a type are pools, and do not just pass on the connections of another one. */
    public boolean isPool(String type) {
        return DataSources.isPool(type) || (module.hasSupertype(type, DataSources::isPool) && !isWrapper(type));
    }

    /** Whether a type is, or extends, one of a library whose objects are a pool or may use one. */
    public boolean isClient(String type) {
        return isClient.computeIfAbsent(
                type,
                key -> module.hasSupertype(
                        type,
                        each -> DataSources.isClient(each) && module.type(each).isEmpty()));
    }

    /** Whether a bean has a type. Its object may be of a narrower one than its method declares. */
    public UncertainMatch hasType(Bean bean, String type) {
        if (Names.simple(bean.type()).equals(Names.simple(type))) {
            return UncertainMatch.ALWAYS;
        } else if (module.hasSupertype(type, DataSources::isPool) || DataSources.isWrapper(type)) {
            if (!pools.contains(bean) || !isPool(type)) {
                return UncertainMatch.NEVER;
            }
            return Names.simple(type).equals(DataSources.POOL) || module.isSubtype(bean.type(), type)
                    ? UncertainMatch.ALWAYS
                    : UncertainMatch.MAYBE;
        } else if (!isClient(type)) {
            return UncertainMatch.NEVER;
        } else if (module.hasSupertype(bean.type(), each -> DataSources.provides(each, type))) {
            return UncertainMatch.ALWAYS;
        }
        return isClient(bean.type()) && (module.isSubtype(type, bean.type()) || DataSources.provides(type, bean.type()))
                ? UncertainMatch.MAYBE
                : UncertainMatch.NEVER;
    }

    /** Whether a bean is a pool, wraps one that is no bean, or looks one up in JNDI. */
    private boolean hasOwnPool(Bean bean) {
        if (isPool(bean.type())) {
            return true;
        }
        if (!isWrapper(bean.type()) && !DataSources.isJndiFactory(bean.type())) {
            return false;
        }
        Optional<TypedBody> body = bean.method().filter(Member::hasBody).map(graph::body);
        if (DataSources.isJndiFactory(bean.type())) {
            return bean.names().contains(DataSources.beanName(DataSources.POOL))
                    || body.filter(this::namesPoolType).isPresent();
        }
        return body.filter(code -> !getsPool(code)).isPresent();
    }

    private boolean namesPoolType(TypedBody body) {
        return body.syntax().nodes(Expression.ClassLiteral.class).anyMatch(each -> DataSources.isPool(each.type()));
    }

    /** Whether a bean method takes a pool from a parameter, a field, another bean method or the context. */
    private boolean getsPool(TypedBody body) {
        for (Expression value : body.syntax().expressions()) {
            String type = body.type(value).name();
            boolean isGiven = graph.parameter(new Mention(body.member(), value)) >= 0
                    || body.field(value).isPresent()
                    || (value instanceof Expression.Call call
                            && (DataSources.asksForOneBean(call.name())
                                    || body.targets(call).stream().anyMatch(methods::contains)));
            if (isGiven && (isPool(type) || isWrapper(type))) {
                return true;
            }
        }
        return false;
    }

    private boolean isWrapper(String type) {
        return module.hasSupertype(type, DataSources::isWrapper);
    }

    private Bean ofMethod(Member method) {
        Known in = method.in();
        String type = module.resultOf(method);
        List<Qualifiers.Qualifier> qualifiers =
                new ArrayList<>(new Qualifiers(graph).of(in, method.method().annotations()));
        module.type(type).ifPresent(own -> qualifiers.addAll(qualifiersOf(own)));
        return new Bean(
                in,
                Optional.of(method),
                type,
                Components.namesOf(module, method),
                qualifiers,
                graph.inheritedAnnotations(method).toList(),
                methods.conditions(method),
                module.type(type).flatMap(Beans::priority));
    }

    private Bean ofComponent(Known in) {
        List<Annotation> annotations = in.type().annotations();
        String name = annotations.stream()
                .filter(each -> ThreadTransactions.declaresComponent(Names.simple(each.type())))
                .flatMap(each -> module.strings(each, "value", in).stream())
                .findFirst()
                .orElse(DataSources.beanName(in.type().name()));
        return new Bean(
                in,
                Optional.empty(),
                in.type().qualifiedName(),
                List.of(name),
                qualifiersOf(in),
                graph.withMetaAnnotations(in, annotations).toList(),
                methods.conditions(Member.initializers(in)),
                priority(in));
    }

    private List<Qualifiers.Qualifier> qualifiersOf(Known type) {
        return new Qualifiers(graph).of(type, type.type().annotations());
    }

    private static Optional<Integer> priority(Known type) {
        return type.type().annotations().stream()
                .filter(each -> each.is("Priority"))
                .flatMap(each -> Attribute.constants(each, "value").stream())
                // One that cannot be read may be the highest.
                .map(value -> value.matches("\\d{1,9}") ? Integer.parseInt(value) : BeanSelection.UNKNOWN_PRIORITY)
                .findFirst();
    }
}
