package dev.fencing.code.entity;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.entity.Change.Origin;
import dev.fencing.code.entity.Change.Source;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.JobMethods;
import dev.fencing.code.execution.Placements;
import dev.fencing.code.execution.Placements.Placement;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.resolve.TypeScope;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.table.FencedTable;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the expressions that change entities. A change to a parameter or to {@code this} is attributed to the callers.
 */
public final class EntityChanges {

    public record Site(Expression at, Origin origin) {}

    private record Result(Member method, Change change) {}

    private record Passed(Member member, Origin origin) {}

    private static final Pattern VALUE_TYPE = Pattern.compile(
            "[a-z]+|Boolean|Double|java\\.(?:lang\\.(?!Object|Comparable|Iterable)|math\\.|time\\.|util\\.UUID).*");

    private final CallGraph graph;
    private final FencedEntities entities;
    private final Contexts scopes;
    private final boolean withGetters;
    private final boolean withCopies;
    private final IdentityHashMap<Object, ReachingUses> variables = new IdentityHashMap<>();
    private final Fixpoint<Member, Integer> savedParameters = new Fixpoint<>(this::findSavedParameters);
    private final Fixpoint<Result, Origin> results = new Fixpoint<>(this::traceResult);
    private final Fixpoint<Passed, Boolean> loaded = new Fixpoint<>(this::isLoaded);
    private final Fixpoint<Member, Origin> summaries = new Fixpoint<>(this::summarize);
    private @Nullable Set<Member> forcing;

    public EntityChanges(CallGraph graph, FencedEntities entities, Contexts scopes) {
        this(graph, entities, scopes, true, false);
    }

    private EntityChanges(
            CallGraph graph, FencedEntities entities, Contexts scopes, boolean withGetters, boolean withCopies) {
        this.withCopies = withCopies;
        this.graph = graph;
        this.entities = entities;
        this.scopes = scopes;
        this.withGetters = withGetters;
    }

    /** Returns the same analysis without the defaults and caches that getters fill. It proves nothing. */
    public EntityChanges withoutGetters() {
        return new EntityChanges(graph, entities, scopes, false, false);
    }

    /** Returns the same analysis with an origin for each object of which a save would write every column. */
    public EntityChanges withCopies() {
        return new EntityChanges(graph, entities, scopes, true, true);
    }

    boolean findsCopies() {
        return withCopies;
    }

    /** Returns the changes that a member makes, itself or by passing an object to a callee. */
    public List<Site> in(Member member) {
        TypedBody body = graph.body(member);
        List<Site> sites = new ArrayList<>();
        for (Expression each : body.syntax().expressions()) {
            assigned(body, each).ifPresent(target -> {
                OriginTrace trace = trace(body);
                body.field(target).ifPresent(field -> trace.followField(target, field, Change.ANY));
                if (target instanceof Expression.Element element) {
                    trace.follow(element.array(), Change.CONTENTS);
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
                        && mayHaveContents(new TypeScope(graph.module(), member).resolve(method.result()))
                        && returned(member, Change.CONTENTS.inElement()).stream()
                                .anyMatch(this::mayBeFenced));
    }

    private boolean mayBeFenced(Origin origin) {
        Change change = origin.change();
        return change.kind() == Change.Kind.FIELDS
                && (change.entity().isEmpty()
                        ? change.attribute()
                                .map(each -> entities.isStored(each.owner()))
                                .orElse(true)
                        : !entities.writing(change.entity()).isEmpty());
    }

    /** Whether a value of a type may be a collection, array or date, which changes without an assignment to a field. */
    boolean mayHaveContents(StaticType type) {
        return type.isVariable()
                || type.isAny()
                || graph.module().withSupertypes(type.name()).stream()
                        .anyMatch(each -> Containers.isContainer(each) || Containers.isMutableValue(each));
    }

    /** Returns the entities that a change may affect. */
    public List<Entity> affected(Change change) {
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
        if (isDeserialized(member, site.origin())) {
            return true;
        }
        return isPassedOn(member, site)
                && !EntryPoints.of(graph).isCalledByFramework(member)
                && (member.isCompiled()
                        || isMapped(member.className())
                        || has(graph.annotations(member), "Generated")
                        || member.method().annotations().stream()
                                .anyMatch(each -> ManagedEntities.isWriteCallback(Names.simple(each.type())))
                        || (new Roles(graph.module()).takes(member, FencingRuntime.TRANSACTION)
                                && new Roles(graph.module()).fencedWrite(member).isPresent())
                        || !graph.callers(member).isEmpty()
                        // Another module may call it through its interface, and then finds it on the class path.
                        || graph.overridden(member)
                                .anyMatch(each -> each.method().body().isEmpty() && !each.isCompiled()));
    }

    /** Returns the origins of the entities that a call saves or deletes. */
    public Set<Origin> saved(TypedBody body, Expression.Call call) {
        return origins(body, call.arguments());
    }

    /** Returns the origins of the entities in a single operand. A new entity has none. */
    public Set<Origin> origins(TypedBody body, List<Expression> operands) {
        String type =
                operands.size() == 1 ? body.type(operands.get(0)).content().name() : "";
        if (entities.of(type).isEmpty()) {
            return Set.of(Change.ANY.from(Source.MANAGED));
        }
        OriginTrace trace = trace(body);
        trace.follow(operands, Change.ANY.of(type).inElement());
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

    private static boolean isDeserialized(Member member, Origin origin) {
        return origin.source() == Source.PARAMETER
                && origin.parameter() >= 0
                && has(
                        member.method().parameters().get(origin.parameter()).annotations(),
                        ManagedEntities.DESERIALIZED);
    }

    /** Whether a call is one of a library's methods that save or delete entities. */
    public boolean saves(TypedBody body, Expression.Call call) {
        return body.targets(call).stream().allMatch(Member::isCompiled) && SavingCalls.saves(body.operations(call));
    }

    /** Whether an argument is saved, by the call or by a method that it reaches. */
    boolean isSaved(TypedBody body, Expression use) {
        return body.syntax()
                .consumer(use)
                .filter(call -> saves(body, call)
                        || (isMapped(body.type(use).content().name())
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
                .map(variable -> BodySyntax.position(member.method().parameters(), variable.declaration()))
                .collect(Collectors.toSet());
    }

    /** Whether a call returns a new object: a constructor, a generated builder or a converter. */
    public boolean creates(TypedBody body, Expression.Call call) {
        if (call.name().equals(BodySyntax.CONSTRUCTOR) || ManagedEntities.isConverter(Names.simple(body.owner(call)))) {
            return true;
        }
        List<Member> targets = body.targets(call);
        if (call.name().equals("build") || call.name().equals("clone")) {
            return targets.stream().allMatch(Member::isCompiled) && !Containers.isContainer(body.owner(call));
        }
        return !targets.isEmpty()
                && targets.stream()
                        .allMatch(each -> each.method().body().isEmpty()
                                && mappingTargets(each).isEmpty()
                                && each.in().type().annotations().stream()
                                        .anyMatch(annotation ->
                                                isMapper(annotation, each.in().file())));
    }

    private boolean isMapper(Annotation annotation, SourceFile file) {
        String type = graph.module().names(file).qualified(annotation.type(), "");
        return type.equals(ManagedEntities.MAPPER)
                || file.imports().stream()
                        .anyMatch(each -> each.onDemand() && (each.name() + "." + type).equals(ManagedEntities.MAPPER));
    }

    /** Whether a callee may store entities in an argument. */
    boolean mayFill(TypedBody body, Expression.Call call, Expression argument) {
        return mayHoldEntity(body.type(argument).content().name())
                && body.targets(call).stream()
                        .filter(callee -> !isMapped(callee.className()))
                        .anyMatch(callee -> {
                            TypedBody code = graph.body(callee);
                            return code.syntax().calls().stream()
                                    .anyMatch(inner -> (Containers.mutates(inner.name())
                                                    || !code.targets(inner).isEmpty())
                                            && inner.arguments().stream()
                                                    .anyMatch(each -> isMapped(code.type(each)
                                                            .content()
                                                            .name())));
                        });
    }

    /** Whether an expression of a type may be, or hold, the changed entity, if that is one of a fenced table. */
    boolean mayBeChanged(StaticType type, Change change) {
        StaticType content = type.content();
        boolean isObject = change.depth() == Change.Depth.SELF
                || (change.depth() == Change.Depth.ELEMENT
                        && isMapped(content.name())
                        && graph.module().withSupertypes(content.name()).stream()
                                .noneMatch(Containers::isContainer));
        if (!isObject || content.guessed()) {
            return true;
        }
        List<String> fenced = entities.writing(change.entity());
        return fenced.isEmpty() || fenced.stream().anyMatch(entity -> graph.mayBe(content.name(), entity));
    }

    boolean mayHoldEntity(String type) {
        return !VALUE_TYPE.matcher(type).matches()
                && !Containers.isValue(type)
                && graph.module()
                        .type(type)
                        .filter(known -> known.type().kind() == TypeDeclaration.Kind.ENUM)
                        .isEmpty();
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

    Set<Origin> returned(Member method, Change change) {
        return results.get(new Result(method, change));
    }

    private Set<Origin> traceResult(Result result) {
        TypedBody body = graph.body(result.method());
        OriginTrace trace = trace(body);
        trace.follow(body.syntax().results(result.method().method()), result.change());
        return trace.origins();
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
                .filter(call -> saves(body, call))
                .forEach(call -> saved(body, call).stream()
                        .filter(origin -> affected(origin.change()).stream()
                                        .flatMap(entity -> entities.fenced(entity.rows()).stream())
                                        .anyMatch(FencedTable::hasEpochColumn)
                                && scopes.isFenced(member, call))
                        .forEach(origin -> sites.add(new Site(call, origin))));
        Set<Origin> summary = new LinkedHashSet<>(mappingTargets(member));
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
        return has(
                        isMapped(member.className()) ? member.method().annotations() : graph.annotations(member),
                        "UnfencedWriteAllowed")
                || new JobMethods(graph).isJob(member)
                || (!member.method().isPrivate()
                        && !new Roles(graph.module()).nonJobTables(member).isEmpty());
    }

    static List<Origin> mappingTargets(Member member) {
        List<Parameter> parameters = member.method().parameters();
        return IntStream.range(0, parameters.size())
                .filter(i -> has(parameters.get(i).annotations(), ManagedEntities.MAPPING_TARGET))
                .mapToObj(i -> new Origin(Change.ANY, Source.PARAMETER, i))
                .toList();
    }

    private Set<Origin> changedBy(TypedBody body, Expression.Call call) {
        OriginTrace trace = trace(body);
        if (Stream.concat(body.operands(call, TypedBody.RECEIVER, false).stream(), call.arguments().stream())
                .anyMatch(each -> mayBeStored(
                        body.type(each).content().name(), body.type(each).isContainer()))) {
            changers(body, call)
                    .forEach(callee -> summaries.get(callee).forEach(origin -> trace.resume(call, callee, origin)));
        }
        if (body.types().passesValue(call) && !call.name().startsWith("with")) {
            body.field(call).ifPresent(field -> trace.followField(call, field, Change.ANY));
        }
        String owner = body.owner(call);
        if ((Containers.mutates(call.name()) || Containers.reorders(call.name()))
                && (Containers.isContainer(owner) || Containers.isMutableValue(owner))) {
            boolean isStatic = body.types().isStatic(call);
            trace.follow(
                    body.operands(call, isStatic ? 0 : TypedBody.RECEIVER, false),
                    Containers.reorders(call.name()) ? Change.ORDER : Change.CONTENTS);
        }
        graph.module().withSupertypes(owner).stream()
                .flatMap(type -> ManagedEntities.copiesInto(type, call.name()).stream())
                .filter(any -> body.targets(call).isEmpty()
                        && (!ManagedEntities.wrapsBean(call.name())
                                || body.syntax().calls().stream()
                                        .anyMatch(each -> each.name().startsWith("setProperty"))))
                .forEach(position -> trace.follow(body.operands(call, position, false), Change.ANY));
        Set<Origin> origins = new LinkedHashSet<>(trace.origins());
        if (forcing().contains(body.member())) {
            new ForcedVersions(graph, entities).at(body, call).forEach(origins::add);
        }
        return origins;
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
                                        isMapped(body.type(each).content().name())));
        return searches
                ? Stream.concat(targets.stream(), targets.stream().flatMap(graph::compiledImplementations))
                : targets.stream();
    }

    private static Optional<Expression> assigned(TypedBody body, Expression expression) {
        if (expression instanceof Expression.Assignment assignment) {
            // A loaded entity never has a null collection, so a getter that creates one on demand changes nothing.
            boolean lazy = body.member().method().name().startsWith("get")
                    && body.type(assignment.target()).isContainer()
                    && body.syntax().initialValue(assignment.value()).orElse(assignment.value())
                            instanceof Expression.New created
                    && created.arguments().isEmpty();
            return lazy ? Optional.empty() : Optional.of(assignment.target());
        }
        return Trees.changedBy(expression);
    }

    /** Whether changing an operand can change an entity. Most calls have no such operand, and need no summary. */
    private boolean mayBeStored(String content, boolean inContainer) {
        return graph.isApplication(content)
                ? isMapped(content) || entities.isPart(content)
                : inContainer || mayHoldEntity(content);
    }

    private boolean isMapped(String type) {
        return !entities.of(type).isEmpty() || entities.isEmbeddable(type);
    }

    private OriginTrace trace(TypedBody body) {
        return new OriginTrace(this, entities, graph.module(), body);
    }

    private static boolean has(List<Annotation> annotations, String name) {
        return annotations.stream().anyMatch(each -> each.is(name));
    }
}
