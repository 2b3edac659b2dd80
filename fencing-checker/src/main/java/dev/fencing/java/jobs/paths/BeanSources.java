package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Bean;
import dev.fencing.java.jobs.execution.BeanSelection;
import dev.fencing.java.jobs.execution.BeanSelection.Selected;
import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.jobs.execution.InjectionPoint;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.StaticType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Traces a bean to the expressions from which it gets its pool. Each method returns nothing if the bean is, or may be
 * on, another pool than a job's.
 */
final class BeanSources {

    private final CallGraph graph;
    private final BeanSelection selection;
    private final Map<List<Bean>, Boolean> isOnOtherPool = new HashMap<>();

    private BeanSources(CallGraph graph) {
        this.graph = graph;
        this.selection = BeanSelection.of(graph);
    }

    static BeanSources of(CallGraph graph) {
        return graph.module().shared(BeanSources.class, "", () -> new BeanSources(graph));
    }

    /** A bean that the sources do not declare is on another pool, unless Boot creates it. */
    Optional<Stream<Mention>> of(Selected selected) {
        if (selected.isUndeclared() || leadsElsewhere(belowBoots(selected))) {
            return Optional.empty();
        }
        return of(selected.beans());
    }

    /** Traces the results of methods, which need not declare beans. */
    Optional<Stream<Mention>> results(List<Member> methods) {
        List<Bean> beans = methods.stream()
                .flatMap(each -> Beans.of(graph).declaredBy(each).stream())
                .toList();
        Stream<Mention> ofOthers = methods.stream()
                .filter(each -> Beans.of(graph).declaredBy(each).isEmpty())
                .flatMap(graph::results);
        return of(beans).map(each -> Stream.concat(each, ofOthers));
    }

    Optional<Stream<Mention>> of(List<Bean> beans) {
        List<Bean> pools = Beans.of(graph).pools();
        if (!selection.areOfJob(beans.stream().filter(pools::contains).toList())) {
            return Optional.empty();
        }
        return Optional.of(beans.stream()
                .filter(each -> !pools.contains(each))
                .flatMap(each -> each.method()
                        .map(graph::results)
                        .orElseGet(() -> new PoolSetters(graph).givenTo(each.type()))));
    }

    /** Returns the declared beans on which Boot builds the selected one, such as the template of a JdbcClient. */
    List<Bean> belowBoots(Selected selected) {
        Optional<String> below = DataSources.builtOn(selected.type());
        if (below.isEmpty() || !selected.beans().isEmpty()) {
            return List.of();
        }
        Selected next = selection.select(
                new InjectionPoint(selected.in(), StaticType.of(below.get()), DataSources.beanName(below.get())));
        return next.beans().isEmpty() ? belowBoots(next) : next.beans();
    }

    boolean leadsElsewhere(Selected selected) {
        return of(selected).isEmpty() || leadsElsewhere(selected.beans());
    }

    /**
     * Whether any of these beans may be on another pool. For a bean that Boot builds on them, only this answer counts:
     * their code says nothing about that bean's transactions.
     */
    boolean leadsElsewhere(List<Bean> beans) {
        // The first entry ends a cycle of beans.
        if (isOnOtherPool.putIfAbsent(beans, false) == null) {
            boolean isOther = of(beans)
                    .map(sources -> sources.anyMatch(PoolTracer.of(graph)::isOtherPool))
                    .orElse(true);
            isOnOtherPool.put(beans, isOther);
        }
        return isOnOtherPool.getOrDefault(beans, true);
    }
}
