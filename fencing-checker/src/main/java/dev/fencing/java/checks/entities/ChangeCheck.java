package dev.fencing.java.checks.entities;

import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite.Effect;
import dev.fencing.java.checks.entities.OrmRules.Fault;
import dev.fencing.java.checks.entities.OrmWrites.Wording;
import dev.fencing.java.flow.models.orm.RestExports;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.SessionFactories;
import dev.fencing.java.jobs.paths.WrittenObjects;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.fixes.OrmMessages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.FencedTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the writes of entities that no call saves: those of dirty checking and of REST exports. */
public record ChangeCheck(OrmAnalysis orm, FileFindings findings, OrmWrites recorder) {

    public void checkFile(SourceFile file) {
        if (!orm.isNeeded()) {
            return;
        }
        RestExports exports = new RestExports(orm.graph().module(), orm.entities());
        for (Known type : Known.in(file)) {
            exports.at(type)
                    .forEach(export ->
                            findings.add(findings.allowances(type.type().annotations(), type), export));
        }
        for (Member member : orm.graph().members(file)) {
            orm.changesIn(member).forEach(site -> check(member, site));
        }
    }

    private void check(Member member, EntityChanges.Site site) {
        ObjectChange change = site.origin().change();
        Mention at = new Mention(member, site.at());
        for (Map.Entry<FencedTable, List<Entity>> written :
                orm.changed(member, site).entrySet()) {
            FencedTable table = written.getKey();
            Optional<Indirection> indirection = orm.indirection(member, site, table, written.getValue());
            for (Entity entity : written.getValue()) {
                String name = entity.in().type().name();
                boolean own = orm.entities().fenced(entity.rows()).contains(table);
                if (own && !entity.tracked()) {
                    findings.addSevere(
                            member,
                            Rule.MutableFencedEntity,
                            site.at().span(),
                            table.name(),
                            "Hibernate discards this change, because " + name + " is @Immutable.",
                            table.hasEpochColumn() && new OrmRules(orm).isOfJob(at)
                                    ? OrmMessages.USE_FENCED_WRITE
                                    : OrmMessages.storeChange(table));
                    continue;
                }
                boolean epoch = own
                        && change.attribute()
                                .filter(each -> orm.entities().isEpoch(each, table))
                                .isPresent();
                boolean isOnOtherPool = SessionFactories.areOnOtherPool(
                        SessionFactories.of(orm.graph()).ofChange(member, entity.className()));
                recorder.record(
                        at,
                        site.at().span(),
                        new Reach(table, !isOnOtherPool, true)
                                .of(new WrittenObjects(orm.graph()).changed(member, site, written.getValue())),
                        new Wording(
                                OrmWrites.DIRTY_CHECK,
                                Effect.GENERATED_UPDATE,
                                Rule.UnfencedWrite,
                                site.at() instanceof Expression.Call call
                                                && orm.changes().forcesVersion(member, call)
                                        ? "This lock increments the version of " + name + ", and so writes"
                                        : "This changes a managed " + name + ", so dirty checking writes",
                                indirection,
                                List.of(statement(change))),
                        indirection.isPresent()
                                ? Optional.empty()
                                : epoch
                                        ? Optional.of(
                                                new Fault("with an epoch that is set by hand", OrmMessages.KEEP_EPOCH))
                                        : new OrmRules(orm).fault(at, table, own && OrmRules.isLocked(site.origin())));
            }
        }
    }

    /** A baseline knows a change by its attribute, whichever setter or helper makes it. */
    private static StatementDigest statement(ObjectChange change) {
        String text = "dirty checking"
                + change.attribute().map(each -> " of " + each.name()).orElse("");
        return new StatementDigest(text, true, text, List.of());
    }
}
