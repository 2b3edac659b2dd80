package dev.fencing.java.jobs.entities;

import dev.fencing.java.jobs.entities.ObjectChange.Origin;
import dev.fencing.java.jobs.entities.ObjectChange.Source;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the expressions that change entities. A change to a parameter or to {@code this} is attributed to the callers.
 */
public final class EntityChanges {

    public record Site(Expression at, Origin origin) {}

    private final CallGraph graph;
    private final FencedEntities entities;
    private final CallContexts scopes;
    private final EntityTypes types;
    private final EntityOrigins origins;
    private final boolean withGetters;
    private final boolean endsAtWriters;
    private final Fixpoint<Member, Origin> summaries = new Fixpoint<>(this::summarize);
    private @Nullable Set<Member> forcing;

    public EntityChanges(CallGraph graph, FencedEntities entities, CallContexts scopes) {
        this(graph, entities, scopes, true, true);
    }

    private EntityChanges(
            CallGraph graph, FencedEntities entities, CallContexts scopes, boolean withGetters, boolean endsAtWriters) {
        this.graph = graph;
        this.entities = entities;
        this.scopes = scopes;
        this.types = new EntityTypes(graph, entities);
        this.origins = new EntityOrigins(graph, entities, false);
        this.withGetters = withGetters;
        this.endsAtWriters = endsAtWriters;
    }

    /** Returns the same analysis without the defaults and caches that getters fill. It proves nothing. */
    public EntityChanges withoutGetters() {
        return new EntityChanges(graph, entities, scopes, false, endsAtWriters);
    }

    /**
     * Returns the same analysis, in which a non-job writer leaves the change of its parameter to its callers, as other
     * methods do.
     */
    public EntityChanges throughWriters() {
        return new EntityChanges(graph, entities, scopes, withGetters, false);
    }

    EntityOrigins origins() {
        return origins;
    }

    /** Returns the changes that a member makes, itself or by passing an object to a callee. */
    public List<Site> in(Member member) {
        TypedBody body = graph.body(member);
        List<Site> sites = new ArrayList<>();
        for (Expression each : body.syntax().expressions()) {
            assigned(body, each).ifPresent(target -> {
                OriginTrace trace = origins.trace(body);
                body.field(target).ifPresent(field -> trace.followField(target, field, ObjectChange.ANY));
                if (target instanceof Expression.Element element) {
                    trace.follow(element.array(), ObjectChange.CONTENTS);
                }
                trace.origins().forEach(origin -> sites.add(new Site(each, origin)));
            });
        }
        body.syntax()
                .calls()
                .forEach(call -> changedBy(body, call).forEach(origin -> sites.add(new Site(call, origin))));
        return sites;
    }

    /**
     * Whether a member leaves a change of a fenced entity to its callers, or gives them a collection that one stores.
     */
    boolean concernsCallers(Member member) {
        Method method = member.method();
        return summaries.get(member).stream().anyMatch(this::mayBeFenced)
                || (!method.isVoid()
                        && types.mayHaveContents(new TypeScope(graph.module(), member).resolve(method.result()))
                        && origins.returned(member, ObjectChange.CONTENTS.inElement()).stream()
                                .anyMatch(this::mayBeFenced));
    }

    private boolean mayBeFenced(Origin origin) {
        ObjectChange change = origin.change();
        return change.kind() == ObjectChange.Kind.FIELDS
                && (change.entity().isEmpty()
                        ? change.attribute()
                                .map(each -> entities.isStored(each.owner()))
                                .orElse(true)
                        : !entities.writing(change.entity()).isEmpty());
    }

    /** Returns the entities that a change may affect. */
    public List<Entity> affected(ObjectChange change) {
        return !change.entity().isEmpty()
                ? entities.of(change.entity())
                : change.attribute()
                        .map(Attribute::owner)
                        .filter(entities::isEmbeddable)
                        .map(entities::embedding)
                        .orElse(List.of());
    }

    /**
     * Whether a change is checked where the member is called, or affects an object that a framework has just created.
     */
    public boolean isLeftToCallers(Member member, Site site) {
        if (EntityOrigins.isDeserialized(member, site.origin())) {
            return true;
        }
        return isPassedOn(member, site)
                && !EntryPoints.of(graph).isCalledByFramework(member)
                && (member.isCompiled()
                        || types.isMapped(member.className())
                        || Trees.hasAnnotation(graph.annotations(member), "Generated")
                        || Names.hasAnnotation(member.method().annotations(), ManagedEntities::isWriteCallback)
                        || (new MemberRoles(graph.module()).takes(member, FencingRuntime.TRANSACTION)
                                && new MemberRoles(graph.module())
                                        .fencedWrite(member)
                                        .isPresent())
                        || !graph.callers(member).isEmpty()
                        // Another module may call it through its interface, and then finds it on the class path.
                        || graph.overridden(member).anyMatch(each -> !each.hasBody() && !each.isCompiled()));
    }

    private Set<Origin> summarize(Member member) {
        Method method = member.method();
        if (!withGetters
                && method.parameters().isEmpty()
                && !method.isVoid()
                && !Names.property(method.name()).equals(method.name())) {
            return Set.of();
        }
        TypedBody body = graph.body(member);
        List<Site> sites = new ArrayList<>(in(member));
        // Only the caller knows whether an entity that is saved to an epoch table came from a locked load.
        body.syntax().calls().stream()
                .filter(call -> SavingCalls.saves(body, call))
                .forEach(call -> origins.saved(body, call).stream()
                        .filter(origin -> affected(origin.change()).stream()
                                        .flatMap(entity -> entities.fenced(entity.rows()).stream())
                                        .anyMatch(FencedTable::hasEpochColumn)
                                && scopes.isFenced(member, call))
                        .forEach(origin -> sites.add(new Site(call, origin))));
        Set<Origin> summary = new LinkedHashSet<>(EntityTypes.mappingTargets(member));
        sites.stream().filter(site -> isPassedOn(member, site)).forEach(site -> summary.add(site.origin()));
        return summary;
    }

    private boolean isPassedOn(Member member, Site site) {
        return site.origin().source() == Source.PARAMETER
                && Placements.of(graph).of(member, site.at()).equals(Set.of(Placement.INLINE))
                && (site.origin().change().entity().isEmpty() || !isDeclaredWriter(member));
    }

    /**
     * Whether a member answers for its own changes. An allowance on an entity class does not cover the callers of its
     * setters.
     */
    private boolean isDeclaredWriter(Member member) {
        return Trees.hasAnnotation(
                        types.isMapped(member.className()) ? member.method().annotations() : graph.annotations(member),
                        "UnfencedWriteAllowed")
                || new FencedJobMethods(graph).isJob(member)
                || (endsAtWriters
                        && !member.method().isPrivate()
                        && !new MemberRoles(graph.module()).nonJobTables(member).isEmpty());
    }

    private Set<Origin> changedBy(TypedBody body, Expression.Call call) {
        OriginTrace trace = origins.trace(body);
        if (Stream.concat(body.operands(call, TypedBody.RECEIVER, false).stream(), call.arguments().stream())
                .anyMatch(each -> types.mayBeStored(
                        body.type(each).content().name(), body.type(each).isContainer()))) {
            changers(body, call)
                    .forEach(callee -> summaries.get(callee).forEach(origin -> trace.resume(call, callee, origin)));
        }
        // Only a generated accessor has a field. A wither with a body has been judged by its summary above.
        if (body.types().passesValue(call) && !call.name().startsWith("with")) {
            body.field(call).ifPresent(field -> trace.followField(call, field, ObjectChange.ANY));
        }
        String owner = body.owner(call);
        if ((Containers.mutates(call.name()) || Containers.reorders(call.name()))
                && (Containers.isContainer(owner) || Containers.isMutableValue(owner))) {
            boolean isStatic = body.types().isStatic(call);
            trace.follow(
                    body.operands(call, isStatic ? 0 : TypedBody.RECEIVER, false),
                    Containers.reorders(call.name()) ? ObjectChange.ORDER : ObjectChange.CONTENTS);
        }
        graph.module().withSupertypes(owner).stream()
                .flatMap(type -> ManagedEntities.copiesInto(type, call.name()).stream())
                .filter(any -> body.targets(call).isEmpty()
                        && (!ManagedEntities.wrapsBean(call.name())
                                || body.syntax().calls().stream()
                                        .anyMatch(each -> each.name().startsWith("setProperty"))))
                .forEach(position -> trace.follow(body.operands(call, position, false), ObjectChange.ANY));
        Set<Origin> changed = new LinkedHashSet<>(trace.origins());
        if (forcing().contains(body.member())) {
            new ForcedVersions(graph, entities).at(body, call).forEach(changed::add);
        }
        return changed;
    }

    /** Returns the members that may take a lock which increments a version. */
    Set<Member> forcing() {
        if (forcing == null) {
            forcing = new ForcedVersions(graph, entities).users().collect(Collectors.toCollection(LinkedHashSet::new));
        }
        return forcing;
    }

    /** Whether a call takes a lock that increments the version of an entity. */
    public boolean forcesVersion(Member member, Expression.Call call) {
        return forcing().contains(member)
                && new ForcedVersions(graph, entities)
                        .at(graph.body(member), call)
                        .findAny()
                        .isPresent();
    }

    /** Returns the targets of a call and, if it passes an entity, their implementations in other modules. */
    private Stream<Member> changers(TypedBody body, Expression.Call call) {
        List<Member> targets = body.targets(call);
        boolean searches = !targets.isEmpty()
                && body.stored(body.type(body.receiver(call))).isEmpty()
                && (body.syntax().isReference(call)
                        || call.arguments().stream()
                                .anyMatch(each ->
                                        types.isMapped(body.type(each).content().name())));
        return searches
                ? Stream.concat(targets.stream(), targets.stream().flatMap(graph::compiledImplementations))
                : targets.stream();
    }

    private Optional<Expression> assigned(TypedBody body, Expression expression) {
        return expression instanceof Expression.Assignment assignment
                        && LazyCollections.isCreatedBy(graph.module(), body, assignment)
                ? Optional.empty()
                : Trees.changedBy(expression);
    }
}
