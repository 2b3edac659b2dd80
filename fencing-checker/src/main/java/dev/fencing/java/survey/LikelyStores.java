package dev.fencing.java.survey;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.checks.entities.OrmWrites;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.TransactionalAnnotation;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.fixes.WriterAdvice;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the survey which changes to entities are likely to be stored, and which entities were loaded. */
final class LikelyStores {
    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final EntityChanges edits;
    private final Set<String> rows;
    private final Map<Member, Set<String>> touched = new HashMap<>();
    private final Map<Member, List<EntityChanges.Site>> edited = new HashMap<>();
    private final Map<Member, Optional<TransactionalAnnotation>> declared = new HashMap<>();
    private final Map<Member, Boolean> byHand = new HashMap<>();
    private final Map<Member, Set<Map.Entry<Span, FencedTable>>> editedTables = new HashMap<>();

    LikelyStores(OrmAnalysis orm) {
        this.orm = orm;
        this.graph = orm.graph();
        this.edits = orm.changes().withoutGetters();
        this.rows = rows(Entities.of(graph.module()).all().stream());
    }

    /** Whether a write only changes an object, and leaves the statement to dirty checking. */
    static boolean isChange(PathStep write) {
        return isOfKind(write, OrmWrites.DIRTY_CHECK);
    }

    static boolean isCascade(PathStep write) {
        return isOfKind(write, OrmWrites.CASCADE);
    }

    private static boolean isOfKind(PathStep write, String kind) {
        return write.own()
                .flatMap(PathWrite::site)
                .filter(site -> site.kind().equals(kind))
                .isPresent();
    }

    /** Whether a change is only made by a getter, which fills a default or a cache. */
    boolean isOfGetter(PathStep change) {
        return !editedTables
                .computeIfAbsent(
                        change.member(),
                        member -> editsIn(member).stream()
                                .flatMap(site -> orm.changed(member, site).keySet().stream()
                                        .map(table -> Map.entry(site.at().span(), table)))
                                .collect(Collectors.toSet()))
                .contains(Map.entry(change.at().span(), change.reach().table()));
    }

    /** Whether a change is only to a collection that is stored in another table than its owner's. */
    boolean sparesOwner(PathStep change) {
        String table = change.reach().table().name().name();
        List<ObjectChange> ofOwner = editsIn(change.member()).stream()
                .filter(site -> site.at().span().equals(change.at().span()))
                .map(site -> site.origin().change())
                .filter(each -> rows(edits.affected(each).stream()).contains(table))
                .toList();
        return !ofOwner.isEmpty()
                && ofOwner.stream()
                        .allMatch(each ->
                                each.attribute().filter(this::hasOwnTable).isPresent());
    }

    private boolean hasOwnTable(Attribute attribute) {
        return attribute.isCollection()
                && (attribute.annotation("ElementCollection").isPresent()
                        || !orm.entities().of(attribute.target()).isEmpty());
    }

    /** Whether a write reaches the rows of another entity only if some of those are new or changed. */
    boolean needsChildren(PathStep write) {
        FencedTable table = write.reach().table();
        String method = Trees.methodOf(write.at());
        if (!rows.contains(table.name().name()) || ManagedEntities.deletes(method) || method.equals("clear")) {
            return false;
        }
        return isChange(write) ? write.own().flatMap(PathWrite::indirection).isEmpty() : isCascade(write);
    }

    /** Returns the tables of the entities that a method creates or changes. */
    Set<String> touchedBy(Member member) {
        return touched.computeIfAbsent(member, key -> {
            TypedBody body = graph.body(member);
            Stream<Entity> created = body.syntax().calls().stream()
                    .filter(call -> orm.types().creates(body, call))
                    .map(call -> call.name().equals(BodySyntax.CONSTRUCTOR)
                            ? body.owner(call)
                            : body.type(call).content().name())
                    .flatMap(type -> Entities.of(graph.module()).of(type).stream());
            return rows(Stream.concat(
                    created,
                    editsIn(member).stream()
                            .flatMap(site -> edits.affected(site.origin().change()).stream())));
        });
    }

    private static Set<String> rows(Stream<Entity> entities) {
        return entities.flatMap(entity -> entity.rows().stream())
                .map(TableName::name)
                .collect(Collectors.toSet());
    }

    /** Whether the last method of a job's path is likely to run in a transaction that stores changed entities. */
    boolean flushes(List<Member> path) {
        Member entry = path.get(0);
        // Spring Batch and other containers than Spring begin transactions without an annotation.
        boolean flushes = flushes(
                entry,
                true,
                !Components.of(graph).areUsed()
                        || EntryPoints.of(graph).isJob(entry)
                        || JobCode.of(graph.module()).calledAs(entry).equals(Optional.of(JobCode.Kind.STEP)));
        for (int i = 1; i < path.size(); i++) {
            flushes = flushes(path.get(i - 1), path.get(i), flushes);
        }
        return flushes;
    }

    /** The same after one more call. A call within a class bypasses the proxy, and so the annotations. */
    boolean flushes(Member caller, Member callee, boolean inCaller) {
        return flushes(callee, !callee.className().equals(caller.className()), inCaller);
    }

    private boolean flushes(Member member, boolean isProxied, boolean inCaller) {
        return declared.computeIfAbsent(member, new DeclaredTransactions(graph)::of)
                        .filter(any -> isProxied)
                        .map(each -> !each.isReadOnly())
                        .orElse(inCaller)
                || byHand.computeIfAbsent(member, key -> {
                    TypedBody body = graph.body(member);
                    return body.syntax().calls().stream()
                            .anyMatch(call -> TransactionApis.mayFlush(body.owner(call), call.name()));
                });
    }

    private List<EntityChanges.Site> editsIn(Member member) {
        return edited.computeIfAbsent(member, key -> orm.changesIn(member).isEmpty() ? List.of() : edits.in(member));
    }

    /** Whether one of the steps on a job's paths to a table changes or saves an entity that was loaded from it. */
    boolean hasLoaded(String table, List<PathStep> steps) {
        Set<Member> ofJob = members(steps);
        return steps.stream()
                .filter(step -> !WriterAdvice.isGeneric(step))
                .map(PathStep::member)
                .distinct()
                .anyMatch(member -> loadedIn(member, ofJob).contains(table));
    }

    /** Whether a write is a cascade from a new entity, whose children are taken to be new too. */
    boolean isOfNewParent(PathStep write, List<PathStep> steps) {
        return isCascade(write)
                && write.at() instanceof Expression.Call call
                && !isLoaded(write.member(), orm.origins().saved(graph.body(write.member()), call), members(steps));
    }

    private static Set<Member> members(List<PathStep> steps) {
        return steps.stream().map(PathStep::member).collect(Collectors.toSet());
    }

    /** Returns the tables of the loaded entities that a method changes or saves. */
    private Set<String> loadedIn(Member member, Set<Member> ofJob) {
        TypedBody body = graph.body(member);
        Stream<Entity> changed = editsIn(member).stream()
                .filter(site -> site.origin().source() == ObjectChange.Source.MANAGED)
                .flatMap(site -> orm.changes().affected(site.origin().change()).stream());
        Stream<Entity> saved = body.syntax().calls().stream()
                .filter(call -> call.arguments().size() == 1
                        && call.name().matches("(?:save|update|merge)\\w*")
                        && SavingCalls.saves(body, call)
                        && !isBuilt(body, call.arguments().get(0))
                        && isLoaded(member, orm.origins().saved(body, call), ofJob))
                .flatMap(call ->
                        Entities.of(graph.module())
                                .of(body.type(call.arguments().get(0)).content().name())
                                .stream());
        return rows(Stream.concat(changed, saved));
    }

    /** A helper may get a new entity from this job, and a loaded one from other code. */
    private boolean isLoaded(Member helper, Set<ObjectChange.Origin> origins, Set<Member> ofJob) {
        Worklist<Map.Entry<Member, ObjectChange.Origin>> pending = Worklist.of(List.of());
        origins.forEach(origin -> pending.add(Map.entry(helper, origin)));
        for (Map.Entry<Member, ObjectChange.Origin> next : pending) {
            Member member = next.getKey();
            ObjectChange.Origin origin = next.getValue();
            if (orm.origins().mayBeLoaded(member, Set.of(origin))) {
                List<CallGraph.Site> calls = graph.callers(member).stream()
                        .filter(site -> ofJob.contains(site.caller()))
                        .toList();
                if (origin.source() != ObjectChange.Source.PARAMETER || calls.isEmpty()) {
                    return true;
                }
                calls.forEach(site -> orm.origins()
                        .passedAt(site, member, origin)
                        .forEach(each -> pending.add(Map.entry(site.caller(), each))));
            }
        }
        return false;
    }

    /** Generated setters, builders and converters have no source from which to tell that their result is new. */
    private static boolean isBuilt(TypedBody body, Expression object) {
        return body.syntax()
                .chain(object)
                .anyMatch(each -> each instanceof Expression.New
                        || body.types().named(each).isPresent());
    }
}
