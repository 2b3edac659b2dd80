package dev.fencing.java.claims.jobrows;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.jobs.entities.InsertingSaves;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Cascade;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the calls for which a library generates SQL that may change an existing row of a claim table.
 *
 * <pre>{@code
 * jobs.save(new Job(payload));   // with a generated key, this only enqueues
 * jobs.save(job);                // this may overwrite a row that a worker holds
 * }</pre>
 *
 * <p>An insert cannot change an existing row. A method that inserts or updates counts as an insert only if its library
 * always inserts, or {@link InsertingSaves} shows that the object is new.
 *
 * @param orm an analysis to which the claim tables are declared as fenced ones
 */
record GeneratedWrites(OrmAnalysis orm) {

    /** Returns the claim tables whose rows a generated statement may change. */
    Stream<FencedTable> changedBy(Mention at, SqlUse use) {
        String method = use.kind().orElseThrow().replace("()", "");
        Optional<TableName> known = ImplicitWrites.table(use);
        if (known.isEmpty()) {
            // A computed name is reported as such. Here it is the class of an object that is unknown.
            return orm.declarations().fenced().stream()
                    .filter(table -> !use.isAmongAll()
                            && (use.among().isEmpty()
                                    || orm.entities().fenced(use.among()).contains(table))
                            && entities(table).anyMatch(entity -> isCalledWith(at.member(), entity))
                            && !onlyInserts(at, method, table));
        }
        Stream<FencedTable> cascaded = orm.entities().all().stream()
                .filter(parent ->
                        ManagedEntities.deletes(method) && parent.rows().contains(known.get()))
                .flatMap(parent -> orm.entities().cascaded(parent, Cascade.of(method)).stream());
        return Stream.concat(
                        orm
                                .declarations()
                                .fenced(known.get())
                                .filter(table -> !onlyInserts(at, method, table))
                                .stream(),
                        cascaded)
                .distinct();
    }

    /** Whether a call only enqueues jobs. */
    boolean onlyInserts(Mention at, String method, FencedTable table) {
        if (ManagedEntities.onlyInserts(method)) {
            return true;
        }
        TypedBody body = orm.graph().body(at.member());
        Optional<Expression.Call> save = body.syntax().calls().stream()
                .filter(call -> call.name().equals(method)
                        && call.span().contains(at.at().span()))
                .min(Comparator.comparingInt(call -> call.span().end()));
        if (save.isEmpty() || !ManagedEntities.insertsOrUpdates(method)) {
            return false;
        }
        return ManagedEntities.savesByInsert(orm.graph().module().withSupertypes(body.owner(save.get())), method)
                || Entities.of(orm.graph().module())
                        .ofRows(orm.savedType(body, save.get()))
                        .filter(entity -> orm.entities().fenced(entity.tables()).contains(table))
                        .or(() -> entities(table).findFirst())
                        .filter(entity -> InsertingSaves.areSavedBy(orm, at.member(), save.get(), entity))
                        .isPresent();
    }

    Stream<Entity> entities(FencedTable table) {
        return List.copyOf(Entities.of(orm.graph().module()).all()).stream()
                .filter(entity -> orm.entities().fenced(entity.rows()).contains(table));
    }

    /** Whether generic code is given an entity, as an argument or as a type argument of its receiver. */
    boolean isCalledWith(Member generic, Entity entity) {
        CallGraph graph = orm.graph();
        Worklist<Member> pending = Worklist.of(List.of(generic));
        for (Member callee : pending) {
            for (CallGraph.Site site : graph.callers(callee)) {
                for (StaticType type : typesAt(site, callee)) {
                    String name = entity.className();
                    if (type.name().equals(name)) {
                        return true;
                    } else if (type.isVariable() || graph.mayBe(type.name(), name)) {
                        pending.add(site.caller());
                    }
                }
            }
        }
        return false;
    }

    private List<StaticType> typesAt(CallGraph.Site site, Member callee) {
        TypedBody body = orm.graph().body(site.caller());
        StaticType receiver = body.type(body.receiver(site.call()));
        Generics generics = new Generics(orm.graph().module());
        return Stream.concat(
                        orm.graph().module().withSupertypes(callee.className()).stream()
                                .flatMap(owner -> generics.supertype(receiver, owner::equals).stream()),
                        site.call().arguments().stream().map(body::type))
                .flatMap(type -> Stream.concat(Stream.of(type.content()), type.arguments().stream()))
                .toList();
    }
}
