package dev.fencing.java.checks.jobs;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.entities.AlwaysDirty;
import dev.fencing.java.jobs.entities.DetachedCopies;
import dev.fencing.java.jobs.entities.InsertingSaves;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
record ColumnConflicts(OrmAnalysis orm, MethodWrites writes, WritingCode code, Entity entity, FencedTable table) {

    /** Whether Hibernate, with {@code @DynamicUpdate}, writes no column but those that the sources change. */
    boolean canWriteOnlyChanges() {
        return orm.graph().module().type(entity.className()).isPresent()
                && new AlwaysDirty(orm).of(entity).isEmpty()
                && orm.changedByCallbacks(entity).findAny().isEmpty();
    }

    /** Returns the first writer or request that may write the column of a change, which one of the jobs makes. */
    Optional<Member> writer(ObjectChange change, List<Member> jobs, List<Member> requests) {
        Optional<Attribute> changed = attribute(change);
        boolean writesAll = changed.isEmpty()
                || Budget.separately(() -> mergesCopy(code.below(jobs))).orElse(true);
        Predicate<String> isUndone = name -> writesAll || mayBeColumn(changed.orElseThrow(), name);
        return Stream.concat(code.nonJobWriters(table.name()).stream(), requests.stream())
                .filter(member ->
                        Budget.separately(() -> mayWrite(member, isUndone)).orElse(true))
                .findFirst();
    }

    /** Whether a writer may do more to this table than insert rows, whatever it does to others. */
    boolean mayEdit(Member writer) {
        return Budget.separately(() -> code.below(List.of(writer)).stream()
                                .anyMatch(each -> savesOldRow(each) || changesCollection(each))
                        || mayWrite(writer, column -> true))
                .orElse(true);
    }

    private boolean savesOldRow(WritingCode.Writes writes) {
        return ofTable(writes).anyMatch(call -> !InsertingSaves.areSavedBy(orm, writes.member(), call, entity));
    }

    /** Removing an element deletes its row, or changes its foreign key. */
    private boolean changesCollection(WritingCode.Writes writes) {
        return writes.changes().stream()
                .flatMap(change -> change.attribute().stream())
                .anyMatch(each -> orm.graph().mayBe(each.target(), entity.className()) && each.isCollection());
    }

    private Stream<Expression.Call> ofTable(WritingCode.Writes writes) {
        return writes.saves().stream()
                .filter(call ->
                        orm.saved(orm.graph().body(writes.member()), call).containsKey(table));
    }

    /** A save writes only what has changed, but a delete concerns all columns. */
    private boolean mayWrite(Member writer, Predicate<String> columns) {
        List<WritingCode.Writes> reached = code.below(List.of(writer));
        return mergesCopy(reached)
                || reached.stream()
                        .anyMatch(each -> each.writesUnknown()
                                || ofTable(each).anyMatch(call -> ManagedEntities.deletes(call.name()))
                                || each.changes().stream().anyMatch(change -> mayChange(change, columns))
                                || each.statements().stream().anyMatch(found -> mayAssign(found, columns)));
    }

    private boolean mayChange(ObjectChange change, Predicate<String> columns) {
        return orm.changes().affected(change).stream()
                        .anyMatch(each -> !Collections.disjoint(each.rows(), entity.rows()))
                && attribute(change)
                        .map(each -> columns.test(each.column(orm.graph().module())))
                        .orElse(true);
    }

    private boolean mayAssign(MethodWrites.Found statement, Predicate<String> columns) {
        return statement.mayWrite(table.name())
                && !Writes.onlyInserts(statement.write())
                && (!(statement.write() instanceof Write.Update update && BindParameters.hasNoGap(update))
                        || writes.assigned(statement, table.name()).anyMatch(columns));
    }

    private boolean mergesCopy(List<WritingCode.Writes> reached) {
        boolean detaches = reached.stream().anyMatch(WritingCode.Writes::detaches);
        for (WritingCode.Writes each : reached) {
            Member member = each.member();
            for (Expression.Call call : ofTable(each).toList()) {
                if (!InsertingSaves.areSavedBy(orm, member, call, entity)
                        && (detaches || new DetachedCopies(orm, entity).mayReach(new Mention(member, call)))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the attribute of a change, if it is known. The owner of an embedded object may rename its columns. */
    private Optional<Attribute> attribute(ObjectChange change) {
        return change.attribute()
                .filter(each -> !orm.entities().isEmbeddable(each.owner())
                        && !orm.entities().isEmbeddable(each.target()));
    }

    /** Whether a name in SQL or JPQL may stand for the column of an attribute. */
    private boolean mayBeColumn(Attribute changed, String name) {
        if (hasName(changed, name)) {
            return true;
        }
        List<Attribute> all = orm.entities().attributes(entity);
        List<Attribute> others =
                all.stream().filter(each -> hasName(each, name)).toList();
        if (others.isEmpty()) {
            // The default column of an association depends on the key of its target, and on the naming strategy.
            boolean mayBeDefault = changed.isAssociation()
                    && joinColumn(changed).isEmpty()
                    && all.stream().noneMatch(each -> isKey(each, name));
            return isKey(changed, name) || mayBeDefault || isRenamed();
        }
        return others.stream().anyMatch(other -> mayShareColumn(changed, other));
    }

    /** Two attributes share a column only if one is a key or read-only, as with {@code tierId} beside {@code tier}. */
    private boolean mayShareColumn(Attribute changed, Attribute other) {
        if (other.annotation("Id").isPresent()) {
            // This may also be the end of a path in JPQL, such as m.tier.id.
            return changed.isAssociation()
                    || isKey(other, changed.column(orm.graph().module()));
        }
        return other.has("insertable", "false")
                && (isKey(changed, other.column(orm.graph().module()))
                        || isKey(other, changed.column(orm.graph().module())));
    }

    /** Whether a column is that of an association, by its given name or else by the usual one. */
    private boolean isKey(Attribute association, String column) {
        String given = joinColumn(association);
        return association.isAssociation()
                && (given.isEmpty()
                        ? letters(column).startsWith(letters(association.name()))
                        : letters(column).equals(letters(given)));
    }

    /** Naming strategies differ in their underscores and in the letter case. */
    private boolean hasName(Attribute attribute, String name) {
        ProgramIndex module = orm.graph().module();
        return Stream.of(attribute.name(), attribute.column(module), joinColumn(attribute))
                        .anyMatch(each -> letters(each).equals(letters(name)))
                || Entities.of(module).attribute(entity, name).equals(attribute.name());
    }

    /** Returns the name that an annotation gives the column of an association, or an empty string. */
    private String joinColumn(Attribute attribute) {
        return attribute
                .annotation("JoinColumn")
                .map(each -> orm.graph().module().string(each, "name", entity.in()))
                .orElse("");
    }

    private static String letters(String name) {
        return name.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
    }

    private boolean isRenamed() {
        return orm.graph().module().hierarchy(entity.in()).stream()
                .flatMap(in -> in.type().annotations().stream())
                .anyMatch(each -> each.is("AttributeOverride") || each.is("AttributeOverrides"));
    }
}
