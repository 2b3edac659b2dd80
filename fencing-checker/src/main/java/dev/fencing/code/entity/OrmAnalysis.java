package dev.fencing.code.entity;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The analyses of one module that concern entities, and the contexts in which its code runs. */
public final class OrmAnalysis {

    private final CallGraph graph;
    private final Declarations declarations;
    private final FencedEntities entities;
    private final Contexts scopes;
    private final EntityChanges changes;
    private final boolean hasEntities;

    public OrmAnalysis(ProgramIndex module, Declarations declarations) {
        this(module, declarations, Set.of());
    }

    /** {@code otherFiles} holds the paths of the sources that are known but not checked. */
    public OrmAnalysis(ProgramIndex module, Declarations declarations, Set<String> otherFiles) {
        this.graph = CallGraph.of(module);
        this.declarations = declarations;
        this.entities = new FencedEntities(module, declarations);
        this.scopes = new Contexts(graph, otherFiles);
        this.changes = new EntityChanges(graph, entities, scopes);
        this.hasEntities = entities.all().stream()
                .anyMatch(entity -> !entities.fenced(entity.tables()).isEmpty()
                        || !entities.changed(entity, Optional.empty()).isEmpty());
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

    public Contexts scopes() {
        return scopes;
    }

    public EntityChanges changes() {
        return changes;
    }

    /** Returns the changes to fenced tables for which a member is responsible, rather than its callers. */
    public List<EntityChanges.Site> changesIn(Member member) {
        return !hasEntities
                ? List.of()
                : changes.in(member).stream()
                        .filter(site -> tables(site).findAny().isPresent() && !changes.isLeftToCallers(member, site))
                        .toList();
    }

    /** Returns the fenced tables that a change may write. */
    public Stream<FencedTable> tables(EntityChanges.Site site) {
        Change change = site.origin().change();
        return changes.affected(change).stream()
                .flatMap(entity -> entities.changed(entity, change.attribute()).stream());
    }

    /** Returns the fenced tables that a call of {@code save()} or a similar method may write. */
    public Stream<FencedTable> saved(TypedBody body, Expression.Call call) {
        if (!changes.saves(body, call)) {
            return Stream.empty();
        }
        String type = body.stored(body.type(body.receiver(call)))
                .or(() -> call.arguments().stream()
                        .map(each -> body.type(each).content())
                        .findFirst())
                .orElse(StaticType.ANY)
                .name();
        List<Entity> candidates = entities.of(type).isEmpty()
                ? Entities.of(graph.module()).ofRows(type).map(List::of).orElseGet(entities::all)
                : entities.of(type);
        return candidates.stream()
                .flatMap(entity -> Stream.concat(
                        entities.fenced(entity.tables()).stream(),
                        entities.cascaded(entity, ManagedEntities.deletes(call.name())).stream()));
    }

    /** Whether a call is made on a Spring Data repository or an entity manager, whose transactions Spring manages. */
    public boolean isManaged(TypedBody body, Expression.Call call) {
        return ManagedEntities.isSession(body.owner(call)) || isRepository(body.owner(call));
    }

    public boolean isRepository(String type) {
        return ThreadTransactions.isBlockingRepository(graph.module().withSupertypes(type));
    }
}
