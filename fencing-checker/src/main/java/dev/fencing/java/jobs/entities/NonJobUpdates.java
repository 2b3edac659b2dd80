package dev.fencing.java.jobs.entities;

import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.sql.tables.FencedTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the non-job writers that may change existing rows of a table. A writer is believed to do so unless all that it
 * does is to query and to save new entities.
 */
public final class NonJobUpdates {

    private final CallGraph graph;
    private final EntityChanges changes;
    private final MemberRoles roles;
    private final Map<FencedTable, Optional<Member>> writers = new HashMap<>();
    private final Fixpoint<Member, Boolean> updating = new Fixpoint<>(this::mayUpdate);

    public NonJobUpdates(CallGraph graph, EntityChanges changes) {
        this.graph = graph;
        this.changes = changes;
        this.roles = new MemberRoles(graph.module());
    }

    /** Returns one such method. The class path is searched last, and only if the entity comes from it. */
    public Optional<Member> of(Entity entity, FencedTable table, Predicate<Member> editsTable) {
        String type = entity.className();
        return writers.computeIfAbsent(
                table,
                key -> first(graph.inFilesWith("NonJobWriter"), table, editsTable)
                        .or(() -> graph.module().type(type).isPresent()
                                ? Optional.empty()
                                : first(compiled(type), table, member -> true)));
    }

    /** Returns the first of some writers that may change existing rows. */
    public Optional<Member> among(List<Member> members, Predicate<Member> editsTable) {
        return members.stream()
                .filter(each -> !updating.get(each).isEmpty() && editsTable.test(each))
                .findFirst();
    }

    private Stream<Member> compiled(String entity) {
        return graph.compiledBeside(entity).stream()
                .flatMap(type -> graph.module().signature(type).stream())
                .flatMap(in -> in.type().methods().stream()
                        .filter(method ->
                                !roles.nonJobTables(in, Optional.of(method)).isEmpty())
                        .map(Method::name)
                        .distinct()
                        .flatMap(name -> graph.declared(in.type().qualifiedName(), name).stream()));
    }

    private Optional<Member> first(Stream<Member> members, FencedTable table, Predicate<Member> editsTable) {
        List<Member> listing = members.filter(member -> roles.nonJobTables(member).keySet().stream()
                        .anyMatch(name -> name.name().equals(table.name().name())))
                .sorted(Comparator.comparing(Member::className)
                        .thenComparing(each -> each.method().name()))
                .toList();
        return among(listing, editsTable);
    }

    private Set<Boolean> mayUpdate(Member member) {
        TypedBody body = graph.body(member);
        boolean updates = changes.in(member).stream()
                        .anyMatch(site -> site.origin().source() != ObjectChange.Source.SAVED
                                && !changes.affected(site.origin().change()).isEmpty()
                                && !changes.isLeftToCallers(member, site))
                || body.syntax().calls().stream()
                        .map(call -> mayUpdate(body, call))
                        .toList()
                        .contains(true);
        return updates ? Set.of(true) : Set.of();
    }

    private boolean mayUpdate(TypedBody body, Expression.Call call) {
        if (SavingCalls.saves(body, call)) {
            return ManagedEntities.deletes(call.name())
                    || changes.origins()
                            .mayBeLoaded(body.member(), changes.origins().saved(body, call));
        }
        List<Member> targets = FrameworkCalls.of(graph).inPlace(body, call);
        List<Member> implemented = targets.stream().filter(Member::hasBody).toList();
        if (!implemented.isEmpty()) {
            return implemented.stream().map(updating::get).toList().contains(Set.of(true));
        }
        // This is a statement, or a method of a repository or mapper, whose SQL is not evaluated here.
        return !QueryResults.isQuery(call.name())
                && (!targets.isEmpty()
                        || body.operations(call).stream()
                                .anyMatch(each -> each instanceof Operation.Runs
                                        || each instanceof Operation.Prepares
                                        || each instanceof Operation.Executes));
    }
}
