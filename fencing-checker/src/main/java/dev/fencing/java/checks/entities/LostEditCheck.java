package dev.fencing.java.checks.entities;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.AlwaysDirty;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.InsertingSaves;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.fixes.OrmMessages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports the ways in which Hibernate loses a change to a fenced entity without an error.
 *
 * <pre>{@code
 * bins.save(edited);                    // @Immutable: the edit is dropped
 * bins.findById(id).get().label = text; // no @DynamicUpdate: the level that a job has just stored is overwritten
 * }</pre>
 */
public record LostEditCheck(OrmAnalysis orm, MethodSummaries summaries, FileFindings findings) {

    public void check(SourceFile file, List<MethodState> bodies) {
        if (!orm.isNeeded() || orm.entities().all().isEmpty()) {
            return;
        }
        for (Entity entity : orm.entities().all()) {
            for (FencedTable table : orm.entities().fenced(entity.rows())) {
                if (!entity.tracked()) {
                    saving(bodies).forEach(member -> checkMerges(member, entity, table));
                } else if (table.hasEpochColumn()) {
                    checkMutable(file, entity, table);
                    if (FencedEntities.updatesDynamically(entity)) {
                        saving(bodies).forEach(member -> checkCopies(member, entity, table));
                    }
                }
            }
        }
    }

    /** {@link EntityCheck} reports the mappings that are neither dynamic nor meant for a locked load. */
    private void checkMutable(SourceFile file, Entity entity, FencedTable table) {
        boolean isDynamic = FencedEntities.updatesDynamically(entity);
        boolean isForLockedLoad = orm.entities().isForLockedLoad(entity, table);
        if (isForLockedLoad && !isDynamic) {
            orm.graph().members(file).forEach(member -> checkEdits(member, entity, table));
        } else if (isDynamic && !isForLockedLoad && entity.in().file().path().equals(file.path())) {
            checkLoads(entity, table);
        }
    }

    private static Stream<Member> saving(List<MethodState> bodies) {
        return bodies.stream()
                .filter(body ->
                        body.uses().stream().anyMatch(use -> use.generated().isPresent()))
                .flatMap(body -> body.place().member().stream())
                .distinct();
    }

    private void checkMerges(Member member, Entity entity, FencedTable table) {
        // ChangeCheck reports a change that it sees, and the same fix mends the save.
        if (!changes(member, entity).isEmpty()) {
            return;
        }
        for (Expression.Call save : merges(member, entity)) {
            // Any other save of such a table is an error.
            if (!table.hasEpochColumn() || new OrmRules(orm).isNonJob(new Mention(member, save), table)) {
                findings.addSevere(
                        member,
                        Rule.MutableFencedEntity,
                        save.span(),
                        table.name(),
                        "If this row exists, Hibernate discards the save, because "
                                + entity.in().type().name() + " is @Immutable.",
                        OrmMessages.storeChange(table));
            }
        }
    }

    /** Reports only the first edit of a method, because one annotation mends them all. */
    private void checkEdits(Member member, Entity entity, FencedTable table) {
        TypedBody body = orm.graph().body(member);
        Stream<Expression> changes = changes(member, entity).stream()
                .filter(site -> mayBeOutdated(site.origin()))
                .map(EntityChanges.Site::at);
        Stream<Expression.Call> saves = merges(member, entity).stream()
                .filter(save -> orm.origins().saved(body, save).stream().anyMatch(LostEditCheck::mayBeOutdated));
        Optional<Expression> edit = Stream.<Expression>concat(changes, saves)
                .filter(at -> new OrmRules(orm).isNonJob(new Mention(member, at), table))
                .findFirst();
        List<String> undone = edit.isEmpty() ? List.of() : undoneBySave(entity, table);
        if (!undone.isEmpty()) {
            findings.add(
                    member,
                    Rule.MutableFencedEntity,
                    edit.orElseThrow().span(),
                    table.name(),
                    "This edit writes every column of " + entity.in().type().name()
                            + ", so it can undo what a job has written to " + String.join(", ", undone) + ".",
                    OrmMessages.updateDynamically(entity)
                            + " Edit a loaded entity, because saving a detached copy still writes every column that differs.");
        }
    }

    /** Hibernate compares a detached copy with the current row, so a job's newer value counts as an edit. */
    private void checkCopies(Member member, Entity entity, FencedTable table) {
        TypedBody body = orm.graph().body(member);
        for (Expression.Call save : saves(member, entity).toList()) {
            if (!isDetached(body, save) || !new OrmRules(orm).isNonJob(new Mention(member, save), table)) {
                continue;
            }
            List<String> undone = undoneBySave(entity, table);
            if (!undone.isEmpty()) {
                String message = "If this row exists, saving a detached "
                        + entity.in().type().name() + " undoes what a job has written to " + String.join(", ", undone)
                        + ".";
                String fix =
                        "Load the entity and change it in one transaction, and create rows with EntityManager.persist.";
                findings.add(member, Rule.MutableFencedEntity, save.span(), table.name(), message, fix);
            }
        }
    }

    /** Whether a save is given an object from outside the program. A new one is taken for a new row. */
    private boolean isDetached(TypedBody body, Expression.Call save) {
        record Passed(Member to, ObjectChange.Origin origin) {}
        Set<ObjectChange.Origin> origins = orm.origins().saved(body, save);
        Worklist<Passed> pending = Worklist.of(
                origins.stream().map(each -> new Passed(body.member(), each)).toList());
        for (Passed passed : pending) {
            if (passed.origin().source() != ObjectChange.Source.PARAMETER) {
                continue;
            }
            List<CallGraph.Site> callers = orm.graph().callers(passed.to());
            if (callers.isEmpty()) {
                return true;
            }
            for (CallGraph.Site site : callers) {
                orm.origins()
                        .passedAt(site, passed.to(), passed.origin())
                        .forEach(each -> pending.add(new Passed(site.caller(), each)));
            }
        }
        return false;
    }

    /** No job can write a row between a locking read and the commit. */
    private static boolean mayBeOutdated(ObjectChange.Origin origin) {
        return !OrmRules.isLocked(origin) && origin.source() != ObjectChange.Source.ROW_LOCKED;
    }

    /** A job that only loads such an entity has no change that could be reported. */
    private void checkLoads(Entity entity, FencedTable table) {
        Known in = entity.in();
        new AlwaysDirty(orm)
                .of(entity)
                .ifPresent(why -> findings.add(
                        findings.allowances(in.type().annotations(), in),
                        new Problem(
                                        Rule.MutableFencedEntity,
                                        EntityCheck.annotationOf(in, module()),
                                        Optional.of(table.name().toString()),
                                        "A job that only loads " + in.type().name() + " writes " + table.name()
                                                + " without an epoch predicate, because " + why + ".",
                                        Optional.of(
                                                "Give each converted value an equals method, and change no column in a @PostLoad callback."))
                                .in(in.file())));
    }

    private List<EntityChanges.Site> changes(Member member, Entity entity) {
        return orm.changesIn(member).stream()
                .filter(site -> orm.changes().affected(site.origin().change()).contains(entity))
                .toList();
    }

    /** Returns the calls of a member that may save an object into an existing row. */
    private List<Expression.Call> merges(Member member, Entity entity) {
        return saves(member, entity)
                .filter(call -> !InsertingSaves.areSavedBy(orm, member, call, entity)
                        || isGivenWithKey(orm.graph().body(member), call))
                .toList();
    }

    private Stream<Expression.Call> saves(Member member, Entity entity) {
        TypedBody body = orm.graph().body(member);
        return body.syntax().expressions().stream()
                .filter(each -> each instanceof Expression.Call || each instanceof Expression.Reference)
                .map(body.syntax()::asCall)
                .filter(call -> ManagedEntities.insertsOrUpdates(call.name()) && SavingCalls.saves(body, call))
                .filter(call -> orm.entities().of(orm.savedType(body, call)).contains(entity));
    }

    /** An object from a request may have the key of a row, even if keys are generated. */
    private boolean isGivenWithKey(TypedBody body, Expression.Call save) {
        return orm.graph().callers(body.member()).isEmpty()
                && orm.origins().saved(body, save).stream()
                        .anyMatch(origin -> origin.source() == ObjectChange.Source.PARAMETER);
    }

    /** Returns the attributes that both a job and Hibernate's update write. */
    private List<String> undoneBySave(Entity entity, FencedTable table) {
        Set<String> assigned = summaries.assignedByJobs(table.name()).orElse(Set.of());
        List<Attribute> written = new ArrayList<>(orm.entities().attributes(entity).stream()
                .filter(each -> assigned.contains(each.column(module())))
                .toList());
        // If the job raises the version, the request fails instead. Hibernate raises it for a locked load.
        Optional<Attribute> version = orm.entities().version(entity);
        if (version.isEmpty()) {
            orm.users().stream()
                    .flatMap(member -> changes(member, entity).stream())
                    .map(EntityChanges.Site::origin)
                    .filter(origin -> origin.source() == ObjectChange.Source.LOCKED)
                    .forEach(origin -> origin.change().attribute().ifPresent(written::add));
        } else if (written.contains(version.get())) {
            return List.of();
        }
        return written.stream()
                .filter(each ->
                        !each.has("updatable", "false") && !orm.entities().isEpoch(each, table))
                .map(Attribute::name)
                .distinct()
                .sorted()
                .toList();
    }

    private ProgramIndex module() {
        return orm.graph().module();
    }
}
