package dev.fencing.java.jobs.entities;

import dev.fencing.finding.Indirection;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Cascade;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The analyses of one module that concern entities, and the contexts in which its code runs. */
public final class OrmAnalysis {

    private final CallGraph graph;
    private final Declarations declarations;
    private final FencedEntities entities;
    private final CallContexts scopes;
    private final EntityChanges changes;
    private final NewChildren children;
    private final boolean hasEntities;
    private @Nullable Set<Member> users;

    public OrmAnalysis(ProgramIndex module, Declarations declarations) {
        this(module, declarations, IndirectWriteFinder.NONE, Set.of());
    }

    /** {@code otherFiles} holds the paths of the sources that are known but not checked. */
    public OrmAnalysis(
            ProgramIndex module, Declarations declarations, IndirectWriteFinder indirect, Set<String> otherFiles) {
        this.graph = CallGraph.of(module);
        this.declarations = declarations;
        this.scopes = new CallContexts(graph, otherFiles);
        this.entities = withCallbacks(indirect);
        this.changes = new EntityChanges(graph, entities, scopes);
        this.children = new NewChildren(graph, entities);
        this.hasEntities = entities.all().stream()
                .anyMatch(entity -> !entities.fenced(entity.tables()).isEmpty()
                        || !entities.changed(entity, Optional.empty()).isEmpty());
    }

    /** A callback may change an entity that has callbacks too. Each round adds a table to an event, or is the last. */
    private FencedEntities withCallbacks(IndirectWriteFinder indirect) {
        Map<FencedEntities.Event, Set<FencedTable>> known = Map.of();
        while (true) {
            FencedEntities found = new FencedEntities(graph.module(), declarations, indirect, known);
            Map<FencedEntities.Event, Set<FencedTable>> next =
                    declarations.fenced().isEmpty()
                            ? known
                            : new LifecycleCallbacks(graph, found, new EntityChanges(graph, found, scopes)).tables();
            if (count(next) <= count(known)) {
                return found;
            }
            known = next;
        }
    }

    private static int count(Map<FencedEntities.Event, Set<FencedTable>> tables) {
        return tables.values().stream().mapToInt(Set::size).sum();
    }

    /** Whether the module has a fenced entity or a table without an epoch column. Otherwise no body is analysed. */
    public boolean isNeeded() {
        return hasEntities || hasTransactionFence();
    }

    public boolean hasTransactionFence() {
        return declarations.fenced().stream().anyMatch(table -> !table.hasEpochColumn());
    }

    public boolean hasEpochFence() {
        return declarations.fenced().stream().anyMatch(FencedTable::hasEpochColumn);
    }

    public Declarations declarations() {
        return declarations;
    }

    public CallGraph graph() {
        return graph;
    }

    public FencedEntities entities() {
        return entities;
    }

    public CallContexts scopes() {
        return scopes;
    }

    public NewChildren children() {
        return children;
    }

    public EntityTypes types() {
        return new EntityTypes(graph, entities);
    }

    public EntityOrigins origins() {
        return changes.origins();
    }

    public EntityChanges changes() {
        return changes;
    }

    /** Returns the members, of the sources or compiled, that may change a fenced entity. */
    public Set<Member> users() {
        if (users == null) {
            boolean hasEpoch = entities.all().stream()
                    .flatMap(entity -> entities.fenced(entity.rows()).stream())
                    .anyMatch(FencedTable::hasEpochColumn);
            users = hasEntities ? new EntityUsers(graph, entities, changes).find(hasEpoch) : Set.of();
        }
        return users;
    }

    /** Returns the changes to fenced tables for which a member is responsible, rather than its callers. */
    public List<EntityChanges.Site> changesIn(Member member) {
        return !hasEntities || (graph.isIndexed(member) && !users().contains(member))
                ? List.of()
                : changes.in(member).stream()
                        .filter(site -> !changed(member, site).isEmpty() && !changes.isLeftToCallers(member, site))
                        .toList();
    }

    /** Returns the fenced tables that a change may write, each with the entities for which it does. */
    public Map<FencedTable, List<Entity>> changed(Member member, EntityChanges.Site site) {
        ObjectChange change = site.origin().change();
        return byTable(
                changes.affected(change),
                entity -> entities.changed(entity, change.attribute(), () -> children.mayAdd(member, site)).stream());
    }

    /** Returns the foreign keys and triggers through which a change reaches a table, unless JPA itself writes that. */
    public Optional<Indirection> indirection(
            Member member, EntityChanges.Site site, FencedTable table, List<Entity> writers) {
        Optional<Attribute> attribute = site.origin().change().attribute();
        return Indirection.ofAll(writers.stream()
                .map(entity -> entities.indirection(entity, attribute, () -> children.mayAdd(member, site), table)));
    }

    /**
     * Returns the fenced tables that a call such as {@code save()} may write, each with the entities for which it does.
     */
    public Map<FencedTable, List<Entity>> saved(TypedBody body, Expression.Call call) {
        if (!SavingCalls.saves(body, call)) {
            return Map.of();
        }
        String type = savedType(body, call);
        List<Entity> candidates = entities.of(type).isEmpty()
                ? Entities.of(graph.module()).ofRows(type).map(List::of).orElseGet(entities::all)
                : entities.of(type);
        return byTable(
                candidates,
                entity -> Stream.concat(
                        entities.fenced(entity.tables()).stream(),
                        entities.cascaded(entity, Cascade.of(call.name())).stream()));
    }

    /** Returns the declared type of what a call such as {@code save()} writes. */
    public String savedType(TypedBody body, Expression.Call call) {
        return body.stored(body.type(body.receiver(call)))
                .or(() -> call.arguments().stream()
                        .map(each -> body.type(each).content())
                        .findFirst())
                .orElse(StaticType.ANY)
                .name();
    }

    /** Groups entities by the tables that they write. */
    public static Map<FencedTable, List<Entity>> byTable(
            List<Entity> entities, Function<Entity, Stream<FencedTable>> written) {
        Map<FencedTable, List<Entity>> writers = new LinkedHashMap<>();
        entities.forEach(entity -> written.apply(entity)
                .distinct()
                .forEach(table ->
                        writers.computeIfAbsent(table, key -> new ArrayList<>()).add(entity)));
        return writers;
    }

    /** Whether a call is made on a Spring Data repository or an entity manager, whose transactions Spring manages. */
    public boolean isManaged(TypedBody body, Expression.Call call) {
        return ManagedEntities.isSession(body.owner(call)) || isRepository(body.owner(call));
    }

    public boolean isRepository(String type) {
        return ThreadTransactions.isBlockingRepository(graph.module().withSupertypes(type));
    }

    /** Returns what the callbacks and listeners of an entity change when it is updated. */
    public Stream<ObjectChange> changedByCallbacks(Entity entity) {
        return new LifecycleCallbacks(graph(), entities(), changes())
                .methods(entity.className())
                .filter(each -> each.method().annotations().stream()
                        .anyMatch(annotation -> annotation.is("PreUpdate") || annotation.is("PostUpdate")))
                .flatMap(each -> changes().in(each).stream())
                .map(site -> site.origin().change());
    }
}
