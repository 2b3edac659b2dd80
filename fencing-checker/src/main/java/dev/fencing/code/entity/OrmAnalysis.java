package dev.fencing.code.entity;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The analyses of one module that concern entities and Spring transactions. */
public final class OrmAnalysis {

    private final CallGraph graph;
    private final Declarations declarations;
    private final Roles roles;
    private final FencedEntities entities;
    private final TransactionScopes scopes;
    private final EntityChanges changes;
    private final boolean hasEntities;
    private final boolean usesSpring;
    private final Fixpoint<Member, FencedTable> written = new Fixpoint<>(this::writtenInCallersTransaction);

    public OrmAnalysis(ProgramIndex module, Declarations declarations) {
        this.graph = CallGraph.of(module);
        this.declarations = declarations;
        this.roles = new Roles(module);
        this.entities = new FencedEntities(module, declarations);
        this.scopes = new TransactionScopes(graph);
        this.changes = new EntityChanges(graph, entities, scopes);
        this.hasEntities = entities.all().stream()
                .anyMatch(entity -> !entities.fenced(entity.tables()).isEmpty()
                        || !entities.changed(entity, Optional.empty()).isEmpty());
        this.usesSpring = hasTransactionFence()
                && module.files().stream().anyMatch(file -> ThreadTransactions.isUsedIn(file.text()));
    }

    /** Whether the module has a fenced entity or a fenced Spring transaction. Otherwise no body is analysed. */
    public boolean isNeeded() {
        return hasEntities || usesSpring;
    }

    public boolean hasTransactionFence() {
        return declarations.fenced().stream().anyMatch(table -> !table.hasEpochColumn());
    }

    public CallGraph graph() {
        return graph;
    }

    public FencedEntities entities() {
        return entities;
    }

    public TransactionScopes scopes() {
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

    /** Returns the tables that the {@code @FencedWrite} method of a call writes in the caller's transaction. */
    public List<FencedTable> requiredBy(TypedBody body, Expression.Call call) {
        return callees(body, call)
                .filter(scopes::needsCallersTransaction)
                .flatMap(callee -> written.get(callee).stream())
                .distinct()
                .toList();
    }

    /** Returns the tables that a {@code @FencedJob} method may write in its transaction. */
    public Set<FencedTable> writtenBy(Member job) {
        return written.get(job);
    }

    /** Whether a call is made on a repository, entity manager or template that uses the thread's transaction. */
    public boolean joins(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        if (ManagedEntities.isSession(owner)) {
            return !ManagedEntities.mayOpenSession(body.member().in().file().text());
        }
        return isRepository(owner)
                || (Transactions.joins(owner)
                        && body.syntax()
                                .chain(call)
                                .noneMatch(each -> each instanceof Expression.New
                                        || (each instanceof Expression.Call factory
                                                && !factory.arguments().isEmpty()
                                                && !body.targets(factory).isEmpty())));
    }

    /** Whether a call runs SQL that relies on the thread's transaction for its fence. */
    public boolean runsSql(TypedBody body, Expression.Call call) {
        return mayRunWrite(body, call) && joins(body, call) && !roles.takesEpoch(body.member());
    }

    /** Whether a method is a query of a repository that relies on its caller's transaction. */
    public boolean isRepositoryWrite(Member member) {
        return member.method().body().isEmpty()
                && isRepository(member.className())
                && !roles.takesEpoch(member)
                && roles.fencedWrite(member).isPresent();
    }

    /**
     * Whether a member itself writes a fenced table through JPA. An update query, or any update in compiled code,
     * counts too.
     */
    public boolean writes(Member member) {
        TypedBody body = graph.body(member);
        return changesIn(member).stream().anyMatch(site -> !roles.isInExecution(body, site.at()))
                || isRepositoryWrite(member)
                || body.syntax().calls().stream()
                        .filter(call -> !roles.isInExecution(body, call))
                        .anyMatch(call -> saved(body, call).findAny().isPresent()
                                || ((member.isCompiled()
                                                || body.type(body.receiver(call))
                                                        .isContainer())
                                        && executesWrite(body, call)));
    }

    private Stream<FencedTable> tables(EntityChanges.Site site) {
        Change change = site.origin().change();
        return changes.affected(change).stream()
                .flatMap(entity -> entities.changed(entity, change.attribute()).stream());
    }

    private Set<FencedTable> writtenInCallersTransaction(Member member) {
        TypedBody body = graph.body(member);
        Set<FencedTable> tables = new LinkedHashSet<>();
        if (isRepositoryWrite(member)
                || (member.method().body().isEmpty()
                        && member.isCompiled()
                        && !roles.takesEpoch(member)
                        && !roles.takes(member, FencingRuntime.TRANSACTION))) {
            tables.addAll(permitted(member));
        }
        changesIn(member).stream()
                .filter(site -> scopes.mayRunInCallersTransaction(member, site.at()))
                .flatMap(this::tables)
                .forEach(tables::add);
        for (Expression.Call call : body.syntax().calls()) {
            if (scopes.mayRunInCallersTransaction(member, call)) {
                saved(body, call).forEach(tables::add);
                if (runsSql(body, call)
                        && (member.isCompiled()
                                ? body.syntax().calls().stream().anyMatch(each -> executesWrite(body, each))
                                : acceptsSql(member, call))) {
                    tables.addAll(permitted(member));
                }
                callees(body, call)
                        .filter(callee -> callee.method().isPrivate()
                                || scopes.needsCallersTransaction(callee)
                                || (Trees.isItself(body.receiver(call)) && new JobMethods(graph).isJob(callee)))
                        .forEach(callee -> tables.addAll(written.get(callee)));
            }
        }
        roles.fencedWrite(member)
                .filter(named -> !named.isEmpty())
                .ifPresent(named -> tables.retainAll(entities.fenced(named)));
        return tables;
    }

    /**
     * A method that takes a transaction may get one that Spring does not manage, so a template needs a known caller.
     */
    public boolean acceptsSql(Member member, Expression.Call call) {
        boolean session = ManagedEntities.isSession(graph.body(member).owner(call));
        return scopes.at(member, call).stream()
                .allMatch(scope -> session ? scope.isFenced() : scope.kind() == TransactionScopes.Kind.FENCED);
    }

    /** Returns the implementations of a call, or its declaration if none is known. */
    private Stream<Member> callees(TypedBody body, Expression.Call call) {
        List<Member> targets = FrameworkCalls.of(graph).inPlace(body, call);
        boolean implemented =
                targets.stream().anyMatch(each -> each.method().body().isPresent());
        return targets.stream()
                .filter(each -> !implemented || each.method().body().isPresent());
    }

    private Stream<FencedTable> saved(TypedBody body, Expression.Call call) {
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

    private List<FencedTable> permitted(Member member) {
        List<FencedTable> named = entities.fenced(roles.fencedWrite(member)
                .filter(tables -> !tables.isEmpty())
                .orElseGet(() -> graph.body(member).stored(StaticType.of(member.className())).stream()
                        .flatMap(type -> entities.of(type.name()).stream())
                        .flatMap(entity -> entity.tables().stream())
                        .toList()));
        return (named.isEmpty() ? declarations.fenced() : named)
                .stream().filter(table -> !table.hasEpochColumn()).toList();
    }

    public boolean isRepository(String type) {
        return ThreadTransactions.isBlockingRepository(graph.module().withSupertypes(type));
    }

    private static boolean mayRunWrite(TypedBody body, Expression.Call call) {
        return !call.name().startsWith("query")
                && body.operations(call).stream()
                        .anyMatch(each -> each instanceof Operation.Runs || each instanceof Operation.Prepares);
    }

    private static boolean executesWrite(TypedBody body, Expression.Call call) {
        return body.operations(call).stream()
                .anyMatch(each -> (each instanceof Operation.Runs runs && runs.outcome() != Operation.Outcome.ROWS)
                        || (each instanceof Operation.Executes executes
                                && executes.outcome() != Operation.Outcome.ROWS));
    }
}
