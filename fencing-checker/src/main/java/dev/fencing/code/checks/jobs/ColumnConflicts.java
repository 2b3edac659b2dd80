package dev.fencing.code.checks.jobs;

import dev.fencing.budget.Budget;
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
import dev.fencing.table.TableName;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.write.Write;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

    /** Whether Hibernate writes no column of the entity but those that the sources change. */
    boolean writesOnlyChanges() {
        return FencedEntities.updatesDynamically(entity)
                && orm.graph().module().type(entity.className()).isPresent()
                && new AlwaysDirty(orm).of(entity).isEmpty()
                && orm.changedByCallbacks(entity).findAny().isEmpty();
    }

    /** Returns the first writer or request that may write the column of a change, which one of the jobs makes. */
    Optional<Member> writer(Change change, List<Member> jobs, List<Member> requests) {
        Optional<String> column = column(change);
        boolean writesAll = column.isEmpty()
                || Budget.separately(() -> mergesCopy(reached(jobs))).orElse(true);
        Predicate<String> isUndone = name -> writesAll || column.equals(Optional.of(name));
        return Stream.concat(orm.graph().inFilesWith("NonJobWriter").filter(this::isWriter), requests.stream())
                .filter(member ->
                        Budget.separately(() -> mayWrite(member, isUndone)).orElse(true))
                .findFirst();
    }

    private boolean isWriter(Member member) {
        Set<TableName> tables =
                new Roles(orm.graph().module()).nonJobTables(member).keySet();
        return tables.stream().anyMatch(each -> each.name().equals(table.name().name()));
    }

    private List<TypedBody> reached(List<Member> from) {
        return Links.of(orm.graph()).below(from).stream().map(orm.graph()::body).toList();
    }

    private boolean mayWrite(Member writer, Predicate<String> columns) {
        List<TypedBody> code = reached(List.of(writer));
        return mergesCopy(code)
                || code.stream()
                        .anyMatch(body -> mayChange(body, columns)
                                || body.syntax().calls().stream().anyMatch(call -> mayAssign(body, call, columns)));
    }

    /** Whether some code may change one of the columns in a managed entity. */
    private boolean mayChange(TypedBody body, Predicate<String> columns) {
        return orm.changes().in(body.member()).stream()
                .filter(site -> site.origin().source() != Change.Source.SAVED
                        && orm.changes().affected(site.origin().change()).stream()
                                .anyMatch(each -> !Collections.disjoint(each.rows(), entity.rows()))
                        && !orm.changes().isLeftToCallers(body.member(), site))
                .anyMatch(site ->
                        column(site.origin().change()).map(columns::test).orElse(true));
    }

    /** Whether a call may assign one of the columns in SQL. */
    private boolean mayAssign(TypedBody body, Expression.Call call, Predicate<String> columns) {
        if (SavingCalls.saves(body, call)) {
            // A save writes only what has changed, but a delete concerns all columns.
            return ManagedEntities.deletes(call.name());
        }
        List<Member> targets = body.targets(call);
        boolean isStatement = targets.isEmpty()
                ? body.operations(call).stream().anyMatch(Operation::isSink)
                : body.targetsWithBody(call).isEmpty();
        if (!isStatement) {
            return false;
        }
        Callee sender = orm.graph().module().methods().callee(targets.isEmpty() ? body.member() : targets.get(0));
        if (writes.uses(sender)
                .anyMatch(
                        use -> use.isRun() && Expansion.of(use.text()).stream().anyMatch(Alternative::isUnknown))) {
            return true;
        }
        List<MethodWrites.Found> found = writes.in(sender).toList();
        if (found.isEmpty()) {
            return !QueryResults.isQuery(call.name());
        }
        return found.stream()
                .filter(each -> each.mayWrite(table.name()))
                .anyMatch(each -> !(each.write() instanceof Write.Update update && Placeholders.hasNoGap(update))
                        || writes.assigned(each, table.name()).anyMatch(columns));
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

    /** Returns the column of a change, if it is known. The owner of an embedded object may rename its columns. */
    private Optional<String> column(Change change) {
        return change.attribute()
                .filter(each -> !orm.entities().isEmbeddable(each.owner())
                        && !orm.entities().isEmbeddable(each.target()))
                .map(each -> each.column(orm.graph().module()));
    }
}
