package dev.fencing.java.claims.jobrows;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.fixes.WorkerFacts;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A write of a job's entity, and what its method does around it.
 *
 * @param kind the library's method that writes, or {@link #DIRTY_CHECK}
 */
record JobEntityWrite(
        WorkerFacts facts,
        JobChanges changes,
        Position at,
        String kind,
        ClaimTable table,
        Optional<Entities.Entity> mapped) {

    static final String DIRTY_CHECK = "DIRTY CHECK";

    boolean claims() {
        return graph().module().methods().callee(member()).claims();
    }

    /** Whether the method has no claim, and loads a list of jobs by their state. */
    boolean sweeps() {
        TypedBody body = graph().body(member());
        return !facts.hasEpoch(member())
                && Links.of(graph()).from(member()).stream()
                        .anyMatch(link -> isJob(member(), link.call())
                                && body.type(link.call()).isContainer()
                                && !Names.simple(body.type(link.call()).name()).equals("Optional"));
    }

    /** Whether it saves an object that no query has loaded. */
    boolean savesNewObject() {
        TypedBody body = graph().body(member());
        List<Expression> saved = arguments()
                .flatMap(each -> body.syntax().sources().ends(each).stream())
                .toList();
        boolean isNew = !saved.isEmpty()
                && saved.stream()
                        .allMatch(each -> each instanceof Expression.New
                                || (each instanceof Expression.Call call
                                        && !body.targets(call).isEmpty()
                                        && body.targets(call).stream()
                                                .allMatch(target ->
                                                        !facts.transactions().has(target, Effect.DATABASE)
                                                                && target.hasBody())));
        return isNew && !claims() && ManagedEntities.insertsOrUpdates(kind);
    }

    boolean deletesWithoutEntity() {
        return ManagedEntities.deletes(kind) && arguments().noneMatch(each -> isJob(member(), each));
    }

    /** Whether neither a transaction nor a save is known to store the change. */
    boolean isNeverSaved() {
        return kind.equals(DIRTY_CHECK)
                && !claims()
                && !facts.isOfWorker(member())
                && !facts.mayBeInTransaction(member())
                && facts.around(member()).stream()
                        .filter(Member::hasBody)
                        .map(graph()::body)
                        .noneMatch(body -> body.syntax().calls().stream()
                                .anyMatch(call -> facts.transactions().sql().savesJob(body, call)));
    }

    /** Whether the persistence context of a web request may have the job before this transaction begins. */
    boolean isLoadedByRequest() {
        Member first = facts.around(member()).stream()
                .filter(facts::begins)
                .findFirst()
                .orElse(member());
        return facts.transactions().jobLoads().before(first, false, false).isPresent();
    }

    /** Returns a repository's claim check whose result the method drops. */
    Optional<Member> ignoredCheck() {
        return Links.of(graph()).from(member()).stream()
                .filter(link -> link.call().span().end() <= at.span().start()
                        && !graph().body(member()).syntax().isUsed(link.call()))
                .map(Links.Link::callee)
                .filter(each -> !each.hasBody() && facts.transactions().has(each, Effect.CHECKS))
                .findFirst();
    }

    /**
     * Returns the query that loads the job, if all its callers change jobs in a transaction. A lock would break any
     * other caller.
     */
    Optional<Member> ownFinder() {
        Links links = Links.of(graph());
        List<Member> finders = Worklist.closure(List.of(member()), this::givingJobs).stream()
                .filter(each -> !each.hasBody() && !each.equals(member()))
                .toList();
        return finders.stream()
                .findFirst()
                .filter(finder -> finders.size() == 1
                        && !finder.isCompiled()
                        && !Trees.hasAnnotation(finder.method().annotations(), "Lock"))
                .filter(finder -> links.to(finder).stream()
                        .map(Links.Link::caller)
                        .allMatch(caller -> facts.isOnlyInTransactions(
                                caller,
                                first -> !changes.dirtyIn(first, mapped.orElseThrow())
                                        .isEmpty())));
    }

    boolean mentionsLease(Member finder) {
        String query = finder.in().file().written(finder.method().span()).toLowerCase(Locale.ROOT);
        return table.hasLease()
                && (query.contains(table.leaseColumn())
                        || query.contains(attribute(table.leaseColumn()).toLowerCase(Locale.ROOT)));
    }

    boolean changesEpoch() {
        return assigns(table.epochColumn());
    }

    boolean hasVersion() {
        return mapped.stream()
                .flatMap(each -> graph().module().hierarchy(each.in()).stream())
                .flatMap(ProgramIndex.Known::fields)
                .anyMatch(each -> Trees.hasAnnotation(each.field().annotations(), "Version"));
    }

    boolean assigns(String column) {
        return mapped.stream()
                .flatMap(entity -> changes.dirtyIn(member(), entity).values().stream())
                .flatMap(List::stream)
                .flatMap(each -> each.attribute().stream())
                .anyMatch(each -> each.name().equals(attribute(column)));
    }

    String entity() {
        return mapped.map(Entities.Entity::name).orElse(table.name().toString());
    }

    String epoch() {
        return attribute(table.epochColumn());
    }

    String attribute(String column) {
        return mapped.map(each -> Entities.of(graph().module()).attribute(each, column))
                .orElse(column);
    }

    Member member() {
        return at.member();
    }

    CallGraph graph() {
        return facts.graph();
    }

    private boolean isJob(Member in, Expression value) {
        return mapped.filter(
                        entity -> graph().body(in).type(value).content().name().equals(entity.className()))
                .isPresent();
    }

    private Stream<Expression> arguments() {
        return graph().body(member()).syntax().calls().stream()
                .filter(call -> kind.equals(call.name() + "()")
                        && call.span().end() == at.span().end())
                .flatMap(call -> call.arguments().stream());
    }

    private Stream<Member> givingJobs(Member caller) {
        return Links.of(graph()).from(caller).stream()
                .filter(link -> isJob(caller, link.call()))
                .map(Links.Link::callee);
    }
}
