package dev.fencing.java.jobs.entities;

import dev.fencing.java.jobs.entities.ObjectChange.Origin;
import dev.fencing.java.jobs.entities.ObjectChange.Source;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds where an entity comes from, across methods. {@link OriginTrace} follows it within each body. */
public final class EntityOrigins {

    private record Result(Member method, ObjectChange change) {}

    private record Passed(Member member, Origin origin) {}

    private final CallGraph graph;
    private final FencedEntities entities;
    private final EntityTypes types;
    private final boolean withCopies;
    private final IdentityHashMap<Object, ReachingUses> variables = new IdentityHashMap<>();
    private final Fixpoint<Member, Integer> savedParameters = new Fixpoint<>(this::findSavedParameters);
    private final Fixpoint<Result, Origin> results = new Fixpoint<>(this::traceResult);
    private final Fixpoint<Passed, Boolean> loaded = new Fixpoint<>(this::isLoaded);

    EntityOrigins(CallGraph graph, FencedEntities entities, boolean withCopies) {
        this.graph = graph;
        this.entities = entities;
        this.types = new EntityTypes(graph, entities);
        this.withCopies = withCopies;
    }

    /** Returns the same analysis with an origin for each object of which a save would write every column. */
    public EntityOrigins withCopies() {
        return new EntityOrigins(graph, entities, true);
    }

    boolean findsCopies() {
        return withCopies;
    }

    /** Returns the origins of the entities that a call saves or deletes. */
    public Set<Origin> saved(TypedBody body, Expression.Call call) {
        return of(body, call.arguments());
    }

    /** Returns the origins of the entities in a single operand. A new entity has none. */
    public Set<Origin> of(TypedBody body, List<Expression> operands) {
        String type =
                operands.size() == 1 ? body.type(operands.get(0)).content().name() : "";
        if (entities.of(type).isEmpty()) {
            return Set.of(ObjectChange.ANY.from(Source.MANAGED));
        }
        OriginTrace trace = trace(body);
        trace.follow(operands, ObjectChange.ANY.of(type).inElement());
        return trace.origins();
    }

    /** Whether an entity with one of these origins may have been loaded, by the member or by its callers. */
    public boolean mayBeLoaded(Member member, Set<Origin> origins) {
        return origins.stream()
                .map(origin -> loaded.get(new Passed(member, origin)))
                .toList()
                .contains(Set.of(true));
    }

    private Set<Boolean> isLoaded(Passed passed) {
        Member member = passed.member();
        Origin origin = passed.origin();
        if (origin.source() != Source.PARAMETER) {
            return origin.source() == Source.SAVED ? Set.of() : Set.of(true);
        } else if (isDeserialized(member, origin)) {
            return Set.of();
        }
        boolean loads = EntryPoints.of(graph).isCalledByFramework(member)
                || graph.callers(member).isEmpty();
        for (CallGraph.Site site : graph.callers(member)) {
            loads |= mayBeLoaded(site.caller(), passedAt(site, member, origin));
        }
        return loads ? Set.of(true) : Set.of();
    }

    /** Returns the origins of the entity that one call passes as a member's parameter. */
    public Set<Origin> passedAt(CallGraph.Site site, Member member, Origin parameter) {
        OriginTrace trace = trace(graph.body(site.caller()));
        trace.resume(site.call(), member, parameter);
        return trace.origins();
    }

    static boolean isDeserialized(Member member, Origin origin) {
        return origin.source() == Source.PARAMETER
                && origin.parameter() >= 0
                && Trees.hasAnnotation(
                        member.method().parameters().get(origin.parameter()).annotations(),
                        ManagedEntities.DESERIALIZED);
    }

    /** Whether an argument is saved, by the call or by a method that it reaches. */
    boolean isSaved(TypedBody body, Expression use) {
        return body.syntax()
                .consumer(use)
                .filter(call -> SavingCalls.saves(body, call)
                        || (types.isMapped(body.type(use).content().name())
                                && body.targets(call).stream()
                                        .anyMatch(callee -> savedParameters
                                                .get(callee)
                                                .contains(BodySyntax.position(call.arguments(), use)))))
                .isPresent();
    }

    private Set<Integer> findSavedParameters(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .flatMap(call -> call.arguments().stream())
                .filter(argument -> isSaved(body, argument))
                .flatMap(body.syntax()::chain)
                .flatMap(each -> body.syntax().variable(each).stream())
                .map(member::positionOf)
                .collect(Collectors.toSet());
    }

    ReachingUses reachingUses(TypedBody body, Object declaration) {
        return variables.computeIfAbsent(
                declaration,
                key -> new ReachingUses(
                        body,
                        declaration,
                        use -> body.syntax().parent(use).orElse(null) instanceof Expression.Assignment
                                || isSaved(body, use)));
    }

    Set<Origin> returned(Member method, ObjectChange change) {
        return results.get(new Result(method, change));
    }

    private Set<Origin> traceResult(Result result) {
        TypedBody body = graph.body(result.method());
        OriginTrace trace = trace(body);
        trace.follow(body.syntax().results(result.method().method()), result.change());
        return trace.origins();
    }

    OriginTrace trace(TypedBody body) {
        return new OriginTrace(this, graph, entities, body);
    }
}
