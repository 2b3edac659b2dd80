package dev.fencing.java.checks.entities;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.CallContexts.Context;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.CallRules;
import dev.fencing.java.jobs.paths.OpenType;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.mapping.FencedEntities.EpochMapping;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.fixes.Initiators;
import dev.fencing.java.reporting.fixes.OrmMessages;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.reporting.fixes.WriterAdvice;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what is wrong with the write of an entity wherever it is called from, and chooses the fix. */
public record OrmRules(OrmAnalysis orm, FencedEntities entities, MemberRoles roles) implements CallRules {
    public OrmRules(OrmAnalysis orm) {
        this(orm, orm.entities(), new MemberRoles(orm.graph().module()));
    }

    /** The fix is empty if the user must choose from the rule's page. */
    public record Fault(String problem, String fix) {}

    /** A new row has no epoch to compare or to overwrite, so its insert needs only the job's fence. */
    Optional<Fault> ofInsert(Mention write, FencedTable table) {
        return mayUseEpoch(write)
                ? forbidden(write.member(), table)
                : Optional.of(new Fault("outside a @FencedWrite method", OrmMessages.markMethod(table)));
    }

    /** {@code locked} is whether the row is new or came from a locked load. */
    public Optional<Fault> fault(Mention write, FencedTable table, boolean locked) {
        boolean byJob = !isNonJob(write, table);
        if (table.hasEpochColumn()) {
            List<Entity> mapped = entities.all().stream()
                    .filter(entity -> entities.fenced(entity.rows()).contains(table))
                    .toList();
            if (byJob && (!locked || table.comparison() == FencedTable.Comparison.STRICT)) {
                return Optional.of(new Fault("without checking the row's epoch", fixFor(write, table, mapped, locked)));
            } else if (mapped.isEmpty()
                    || mapped.stream()
                            .anyMatch(entity -> entities.epochMapping(entity, table) == EpochMapping.WRITABLE)) {
                return Optional.of(new Fault("and may write back an old epoch", OrmMessages.mapEpoch(table, mapped)));
            } else if (byJob && !mayUseEpoch(write)) {
                return ofInsert(write, table);
            }
        }
        return byJob ? forbidden(write.member(), table) : Optional.empty();
    }

    /** Chooses the fix for a write that checks no epoch, by who runs it and how the entity is mapped. */
    private String fixFor(Mention write, FencedTable table, List<Entity> mapped, boolean locked) {
        Member member = write.member();
        Set<Context> callers = orm.scopes().at(member, write.at());
        boolean byJob = isOfJob(write);
        if (!byJob) {
            String writer = new WriterAdvice(orm.graph(), PathMessages.language(member)).inPlace(member, table);
            // Other code may be a task that can be stale, so its exemption is on the rule's page.
            boolean byRequests = !callers.isEmpty() && callers.stream().allMatch(each -> each.start() == Start.REQUEST);
            return byRequests ? Initiators.ONLY_REQUESTS + Names.capitalize(writer) + "." : "";
        }
        // Hibernate would discard the changes to an immutable entity, however it was loaded.
        boolean mapsEpoch = mapped.stream()
                .anyMatch(each -> each.tracked() && entities.epochMapping(each, table) == EpochMapping.SAFE);
        if (mapsEpoch && locked) {
            return OrmMessages.REENTRANT;
        }
        return mapsEpoch && table.comparison() == FencedTable.Comparison.REENTRANT
                ? OrmMessages.USE_LOCKED_LOAD
                : OrmMessages.USE_FENCED_WRITE;
    }

    /** Whether a job is known to run a write. */
    boolean isOfJob(Mention write) {
        return roles.isJob(write.member())
                || orm.scopes().at(write.member(), write.at()).stream()
                        .anyMatch(each -> each.isFenced() || each.start().isBackground());
    }

    /** Whether the callers of a write tell its entity, and nothing about its own method affects the rules. */
    @Override
    public boolean leavesToCallers(Mention write, OpenType type) {
        Member member = write.member();
        return !type.isUnknown()
                && EntryPoints.of(orm.graph()).of(member).isEmpty()
                && roles.nonJobTables(member).isEmpty()
                && !roles.isJob(member)
                && !Trees.hasAnnotation(orm.graph().annotations(member), "UnfencedWriteAllowed")
                && !JobCode.covers(orm.graph(), member, write.at())
                && Placements.of(orm.graph()).of(member, write.at()).equals(Set.of(Placements.Placement.INLINE));
    }

    @Override
    public boolean rejects(Mention call, Reach reach) {
        return fault(call, reach).isPresent();
    }

    /** Applies the rules to a call of generic code that has left them to its callers. */
    public Optional<Fault> fault(Mention call, Reach reach) {
        FencedTable table = reach.table();
        if (table.hasEpochColumn()
                && entities.all().stream()
                        .noneMatch(entity -> entities.fenced(entity.tables()).contains(table))) {
            return Optional.of(new Fault(
                    "with generated SQL, which has no epoch predicate",
                    "Use an explicit statement with the epoch predicate in a @FencedWrite method."));
        }
        Set<ObjectChange.Origin> origins = table.hasEpochColumn()
                        && reach.managed()
                        && reach.open()
                                .filter(open -> open.parameter().isPresent()
                                        && entities.of(open.entities().get(0)).stream()
                                                .allMatch(each -> entities.fenced(each.rows())
                                                        .contains(table)))
                                .isPresent()
                        && call.at() instanceof Expression.Call each
                ? orm.origins().saved(orm.graph().body(call.member()), each)
                : Set.of();
        return fault(call, table, !origins.isEmpty() && origins.stream().allMatch(OrmRules::isLocked));
    }

    static boolean isLocked(ObjectChange.Origin origin) {
        return origin.source() == ObjectChange.Source.LOCKED || origin.source() == ObjectChange.Source.SAVED;
    }

    /** Whether the code is in a non-job writer for the table, or in a private method that only such writers call. */
    boolean isNonJob(Mention write, FencedTable table) {
        Member member = write.member();
        if (member.method().isPrivate()) {
            if (orm.scopes().isReachedWithoutWriter(member, write.at())) {
                return false;
            }
            Set<Context> contexts = orm.scopes().at(member, write.at());
            if (!contexts.isEmpty()) {
                return contexts.stream().allMatch(each -> each.reason(table).isPresent());
            }
        }
        return roles.nonJobTables(member).keySet().stream().anyMatch(each -> each.matches(table.name()))
                && !JobCode.covers(orm.graph(), member, write.at());
    }

    private boolean mayUseEpoch(Mention write) {
        Member member = write.member();
        return member.method().isPrivate()
                || roles.fencedWrite(member).isPresent()
                || new FencedJobMethods(orm.graph()).isJob(member)
                || Placements.of(orm.graph()).of(member, write.at()).contains(Placements.Placement.FENCED);
    }

    private Optional<Fault> forbidden(Member member, FencedTable table) {
        if (Permissions.of(orm.graph().module()).rights(member).permission() instanceof Permission.FencedWrite permitted
                && !permitted.tables().isEmpty()
                && permitted.tables().stream().noneMatch(table.name()::matches)) {
            return Optional.of(new Fault(
                    "in a @FencedWrite method for other tables", "Add \"" + table.name() + "\" to its tables."));
        }
        return table.repository()
                .filter(name -> !name.replace('$', '.').equals(member.className()))
                .map(name -> new Fault(
                        "outside its declared repository",
                        "Move the write into a " + (table.hasEpochColumn() ? "@FencedWrite " : "") + "method of " + name
                                + "."));
    }
}
