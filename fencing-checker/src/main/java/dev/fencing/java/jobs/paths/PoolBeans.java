package dev.fencing.java.jobs.paths;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.Bean;
import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.BeanSelection;
import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether the sources settle that a factory is on another pool than a job's. {@link PoolTracer} only finds that
 * it may be, because a second bean can be a router over the job's pool, or its replacement in another profile.
 *
 * <p>It is settled if the job's pool exists whenever the factory does, and the two are made from no common pool.
 */
record PoolBeans(CallGraph graph, BeanMethods beans) {

    UncertainMatch isOnOtherPool(Member factory) {
        PoolTracer tracer = PoolTracer.of(graph).in(factory);
        if (graph.results(factory).allMatch(each -> tracer.otherPool(each).isEmpty())) {
            return UncertainMatch.NEVER;
        }
        Optional<Set<Member>> given = poolsOf(factory);
        if (given.isEmpty()) {
            return UncertainMatch.MAYBE;
        } else if (given.get().isEmpty()) {
            // The factory makes its own pool, which the runtime never sees.
            return UncertainMatch.ALWAYS;
        }
        BeanSelection selection = BeanSelection.of(graph);
        if (selection.isLeftToBoot(factory.in(), DataSources.POOL)) {
            // Boot's own pool always exists, and is made from no other.
            return UncertainMatch.ALWAYS;
        }
        List<Bean> candidates = selection.any(factory.in(), DataSources.POOL).beans().stream()
                .filter(Bean::isDefaultCandidate)
                .toList();
        List<Member> pools = methods(candidates.stream());
        List<Member> ofJob = methods(candidates.stream().filter(each -> selection.areOfJob(List.of(each))));
        if (ofJob.isEmpty()) {
            // The application starts only while one pool is active, which is then the job's.
            boolean areAlternatives = pools.size() > 1
                    && pools.stream()
                            .allMatch(one ->
                                    pools.stream().allMatch(other -> one.equals(other) || !existsWith(one, other)));
            return areAlternatives ? UncertainMatch.NEVER : UncertainMatch.MAYBE;
        }
        boolean sharesNone = ofJob.stream()
                .allMatch(pool -> poolsOf(pool)
                        .filter(parts -> Collections.disjoint(parts, given.get()))
                        .isPresent());
        boolean existsAlways = ofJob.stream().anyMatch(pool -> existsWith(pool, factory));
        return sharesNone && existsAlways ? UncertainMatch.ALWAYS : UncertainMatch.MAYBE;
    }

    private List<Member> pools() {
        return methods(Beans.of(graph).pools().stream());
    }

    private static List<Member> methods(Stream<Bean> beans) {
        return beans.flatMap(each -> each.method().stream()).toList();
    }

    /** Whether a bean has no condition, such as a profile, that the other one lacks. */
    private boolean existsWith(Member bean, Member other) {
        return beans.conditions(other).containsAll(beans.conditions(bean));
    }

    /** Returns the pools that a bean is, or may be made from. Returns nothing if the sources do not show them all. */
    private Optional<Set<Member>> poolsOf(Member bean) {
        PoolTracer tracer = PoolTracer.of(graph).in(bean);
        Set<Member> used = new HashSet<>(Set.of(bean));
        Worklist<Member> code = Worklist.of(List.of(bean));
        for (Member member : code) {
            TypedBody body = graph.body(member);
            for (Expression value : body.syntax().expressions()) {
                List<Member> injected = injected(body, value).orElse(null);
                if (injected == null) {
                    return Optional.empty();
                }
                injected.forEach(code::add);
                used.addAll(injected);
            }
            for (Expression.Call call : body.syntax().calls()) {
                List<Member> callees = tracer.targets(body, call);
                callees.forEach(code::add);
                callees.stream().filter(each -> !beans.makesNewPool(each)).forEach(used::add);
            }
        }
        used.retainAll(pools());
        return Optional.of(used);
    }

    /** Returns the second pools that Spring supplies through a value, or nothing if it may be any pool. */
    private Optional<List<Member>> injected(TypedBody body, Expression value) {
        Mention use = new Mention(body.member(), value);
        String type = body.type(value).content().name();
        boolean isPool = graph.module().hasSupertype(type, each -> each.endsWith("DataSource"));
        // A class of the application, such as a router, may fetch its pools by itself.
        if ((isPool && graph.isApplication(type)) || DataSources.looksUpBean(Trees.methodOf(value))) {
            return Optional.empty();
        }
        boolean isInjected =
                body.field(value).isPresent() || (beans.contains(body.member()) && graph.parameter(use) >= 0);
        if (!isInjected || !(isPool || DataSources.mayCarryPool(type))) {
            return Optional.of(List.of());
        }
        List<Member> found = PoolTracer.of(graph).otherPool(use).stream()
                .flatMap(name -> pools().stream().filter(each -> beans.hasName(each, name)))
                .toList();
        return found.isEmpty() && isPool ? Optional.empty() : Optional.of(found);
    }
}
