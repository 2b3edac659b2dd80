package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.entities.AlwaysDirty;
import dev.fencing.java.jobs.entities.DetachedCopies;
import dev.fencing.java.jobs.entities.InsertingSaves;
import dev.fencing.java.jobs.entities.LockingLoads;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.OpenTransactions;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Optional;

/**
 * Reports the calls after which Hibernate writes all columns of a job that the code has not changed. After a takeover,
 * that restores the old epoch, and the stale worker passes its claim check.
 *
 * <pre>{@code
 * invoice.setJob(job);            // a detached job, with cascade = MERGE
 * entityManager.merge(invoice);   // reported: this also writes the job
 * }</pre>
 *
 * <p>The other case is an unlocked load of an entity that Hibernate always finds dirty. Neither is reported if the
 * epoch is the entity's {@code @Version}, because the update of an old copy then finds no row. {@code @DynamicUpdate}
 * helps only with the load, because a merge makes the old epoch a changed column.
 */
final class WriteBackCheck {

    private final OrmAnalysis orm;
    private final Entity job;
    private final ClaimTable table;
    private final DetachedCopies copies;
    private final List<Entity> parents;
    private final Optional<String> whyDirty;

    /** {@code orm} is an analysis to which the claim tables are declared as fenced ones. */
    WriteBackCheck(OrmAnalysis orm, Entity job, ClaimTable table) {
        this.orm = orm;
        this.job = job;
        this.table = table;
        this.copies = new DetachedCopies(orm, job);
        String epoch = Entities.of(orm.graph().module()).attribute(job, table.epochColumn());
        // If the epoch is the version, the update of an old copy finds no row.
        boolean writesBack = job.tracked()
                && orm.entities()
                        .version(job)
                        .filter(each -> each.name().equals(epoch))
                        .isEmpty();
        this.parents = orm.entities().all().stream()
                .filter(each -> writesBack && copies.isMergedWith(each))
                .toList();
        this.whyDirty = writesBack && !Trees.hasAnnotation(job.in().type().annotations(), "DynamicUpdate")
                ? new AlwaysDirty(orm).of(job)
                : Optional.empty();
    }

    void check(Member member, FileFindings findings) {
        if (parents.isEmpty() && whyDirty.isEmpty()) {
            return;
        }
        TypedBody body = orm.graph().body(member);
        String effect =
                " That can write an old " + table.epochColumn() + " back to the claim table " + table.name() + ".";
        for (Expression.Call call : body.syntax().calls()) {
            if (mergesCopy(body, call)) {
                findings.add(
                        member,
                        Rule.UnfencedAcknowledgement,
                        call.span(),
                        table.name(),
                        call.name() + "() cascades to a " + job.name() + " that may be a detached copy." + effect,
                        "Remove MERGE or ALL from the cascade that leads to " + job.name()
                                + ", or load these entities in the transaction that saves them.");
            } else if (whyDirty.isPresent()
                    && loadsUnlocked(body, call)
                    && new OpenTransactions(orm.graph()).mayFlush(member, call)) {
                findings.add(
                        member,
                        Rule.UnfencedAcknowledgement,
                        call.span(),
                        table.name(),
                        "This loads a " + job.name() + " without a lock, and Hibernate updates it because "
                                + whyDirty.get() + "." + effect,
                        "Put @DynamicUpdate on " + job.in().type().name() + ", or load it in a read-only transaction.");
            }
        }
    }

    private boolean mergesCopy(TypedBody body, Expression.Call call) {
        if (!(ManagedEntities.insertsOrUpdates(call.name()) || ManagedEntities.updates(call.name()))
                || !SavingCalls.saves(body, call)) {
            return false;
        }
        String type = orm.savedType(body, call);
        boolean isGeneric = orm.entities().of(type).isEmpty();
        boolean mergesParent = parents.stream()
                .filter(parent -> isGeneric
                        ? new GeneratedWrites(orm).isCalledWith(body.member(), parent)
                        : orm.graph().mayBe(type, parent.className()))
                .anyMatch(parent -> !persists(body, call, parent));
        if (!mergesParent) {
            return false;
        }
        if (isGeneric) {
            // Only the callers of a generic save show where its object comes from.
            return orm.graph().callers(body.member()).stream()
                    .anyMatch(site -> copies.mayReach(new Mention(site.caller(), site.call())));
        }
        return copies.mayReach(new Mention(body.member(), call));
    }

    /** Spring Data persists a new parent, and that never copies the state of a detached job. */
    private boolean persists(TypedBody body, Expression.Call call, Entity parent) {
        return orm.isRepository(body.owner(call))
                && orm.entities().isInsertedWhenNew(parent)
                && InsertingSaves.areSavedBy(orm, body.member(), call, parent);
    }

    private boolean loadsUnlocked(TypedBody body, Expression.Call call) {
        if (!orm.entities()
                .reached(body.type(call).content().name(), WriteBackCheck::isEager)
                .contains(job.className())) {
            return false;
        }
        ProgramIndex module = orm.graph().module();
        boolean isLazyLoad = body.field(call)
                .map(field -> Attribute.of(module, field))
                .filter(each -> each.isAssociation()
                        && !isEager(each)
                        && call.arguments().isEmpty())
                .isPresent();
        boolean isQuery =
                orm.isManaged(body, call) && body.targetsWithBody(call).isEmpty() && !SavingCalls.saves(body, call);
        // A claim reads back the row that its update has locked.
        boolean readsBack = module.methods().callee(body.member()).claims() && ManagedEntities.findsById(call.name());
        return (isLazyLoad || isQuery) && !readsBack && !takesLock(body, call);
    }

    /** The lock may be set anywhere in the query's chain of calls, or on a variable that holds the query. */
    private boolean takesLock(TypedBody body, Expression.Call call) {
        LockingLoads locks = new LockingLoads(orm.graph().module());
        return body.syntax()
                .withUses(body.syntax().lastOfChain(call))
                .map(use -> body.syntax()
                        .calledOn(use)
                        .<Expression>map(body.syntax()::lastOfChain)
                        .orElse(use))
                .flatMap(last -> Trees.chain(last).stream())
                .anyMatch(step -> locks.areTakenBy(body, step));
    }

    private static boolean isEager(Attribute association) {
        return association.isCollection() ? association.has("fetch", "EAGER") : !association.has("fetch", "LAZY");
    }
}
