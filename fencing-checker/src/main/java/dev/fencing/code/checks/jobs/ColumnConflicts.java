package dev.fencing.code.checks.jobs;

import dev.fencing.budget.Budget;
import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.file.MethodWrites;
import dev.fencing.code.entity.AlwaysDirty;
import dev.fencing.code.entity.Change;
import dev.fencing.code.entity.DetachedCopies;
import dev.fencing.code.entity.NewRows;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.SavingCalls;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.QueryResults;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.models.orm.PersistenceContextCalls;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.parse.Placeholders;
import dev.fencing.table.FencedTable;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.write.Write;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the non-job writer whose edit a job can undo although the entity has {@code @DynamicUpdate}.
 *
 * <pre>{@code
 * member.setTier(2);      // the job: UPDATE membership SET tier = ?
 * member.setNote(text);   // a request: its note stays
 * }</pre>
 *
 * <p>Code whose columns are not known may write all of them. So does the merge of a detached object.
 */
record ColumnConflicts(OrmAnalysis orm, MethodWrites writes, Entity entity, FencedTable table) {

    private static final String ANY = "*";

    /** Whether Hibernate writes no column of the entity but those that the sources change. */
    boolean writesOnlyChanges() {
        return FencedEntities.updatesDynamically(entity)
                && orm.graph().module().type(entity.className()).isPresent()
                && new AlwaysDirty(orm).of(entity).isEmpty()
                && orm.changedByCallbacks(entity).findAny().isEmpty();
    }

    /** Returns the first writer or request that may write the column of a change, which one of the jobs makes. */
    Optional<Member> writer(Change change, List<Member> jobs, List<Member> requests) {
        String column = column(change);
        boolean writesAll = column.equals(ANY)
                || Budget.separately(() -> mergesCopy(reached(jobs))).orElse(true);
        Stream<Member> declared = orm.graph()
                .inFilesWith("NonJobWriter")
                .filter(member -> new Roles(orm.graph().module())
                        .nonJobTables(member).keySet().stream()
                                .anyMatch(
                                        name -> name.name().equals(table.name().name())));
        return Stream.concat(declared, requests.stream())
                .filter(member -> {
                    Set<String> columns =
                            Budget.separately(() -> columns(member)).orElse(Set.of(ANY));
                    return writesAll ? !columns.isEmpty() : columns.contains(column) || columns.contains(ANY);
                })
                .findFirst();
    }

    private List<TypedBody> reached(List<Member> from) {
        return Worklist.closure(
                        from, each -> Links.of(orm.graph()).from(each).stream().map(Links.Link::callee))
                .stream()
                .map(orm.graph()::body)
                .toList();
    }

    private Set<String> columns(Member writer) {
        List<TypedBody> code = reached(List.of(writer));
        return mergesCopy(code)
                ? Set.of(ANY)
                : code.stream().flatMap(this::columns).collect(Collectors.toSet());
    }

    private Stream<String> columns(TypedBody body) {
        Stream<String> changed = orm.changes().in(body.member()).stream()
                .filter(site -> site.origin().source() != Change.Source.SAVED
                        && orm.changes().affected(site.origin().change()).stream()
                                .anyMatch(each -> !Collections.disjoint(each.rows(), entity.rows()))
                        && !orm.changes().isLeftToCallers(body.member(), site))
                .map(site -> column(site.origin().change()));
        return Stream.concat(changed, body.syntax().calls().stream().flatMap(call -> columns(body, call)));
    }

    /** Returns the columns that a call assigns in SQL. */
    private Stream<String> columns(TypedBody body, Expression.Call call) {
        if (SavingCalls.saves(body, call)) {
            return ManagedEntities.deletes(call.name()) ? Stream.of(ANY) : Stream.empty();
        }
        List<Member> targets = body.targets(call);
        boolean isStatement = targets.isEmpty()
                ? body.operations(call).stream().anyMatch(Operation::isSink)
                : body.targetsWithBody(call).isEmpty();
        if (!isStatement) {
            return Stream.empty();
        }
        Callee sender = orm.graph().module().methods().callee(targets.isEmpty() ? body.member() : targets.get(0));
        if (writes.uses(sender)
                .anyMatch(
                        use -> use.isRun() && Expansion.of(use.text()).stream().anyMatch(Alternative::isUnknown))) {
            return Stream.of(ANY);
        }
        List<MethodWrites.Found> found = writes.in(sender).toList();
        if (found.isEmpty()) {
            return QueryResults.isQuery(call.name()) ? Stream.empty() : Stream.of(ANY);
        }
        return found.stream()
                .filter(each -> each.mayWrite(table.name()))
                .flatMap(each -> each.write() instanceof Write.Update update && Placeholders.hasNoGap(update)
                        ? writes.assigned(each, table.name())
                        : Stream.of(ANY));
    }

    private boolean mergesCopy(List<TypedBody> code) {
        boolean detaches = code.stream()
                .anyMatch(body -> body.syntax().calls().stream()
                        .anyMatch(call -> PersistenceContextCalls.isClearedBy(body, call)));
        for (TypedBody body : code) {
            for (Expression.Call call : body.syntax().calls()) {
                if (orm.saved(body, call).containsKey(table)
                        && !NewRows.areSavedBy(orm, body.member(), call, entity)
                        && (detaches || new DetachedCopies(orm, entity).mayReach(new Mention(body.member(), call)))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The columns of an embedded object can be renamed by its owner, so they count as unknown. */
    private String column(Change change) {
        return change.attribute()
                .filter(each -> !orm.entities().isEmbeddable(each.owner())
                        && !orm.entities().isEmbeddable(each.target()))
                .map(each -> each.column(orm.graph().module()))
                .orElse(ANY);
    }
}
