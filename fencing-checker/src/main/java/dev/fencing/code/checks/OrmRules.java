package dev.fencing.code.checks;

import dev.fencing.code.entity.Contexts.Context;
import dev.fencing.code.entity.JobCode;
import dev.fencing.code.entity.JobMethods;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.Placements;
import dev.fencing.code.entity.Roles;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.models.mapping.FencedEntities.EpochMapping;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.state.Permissions;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.table.FencedTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what is wrong with the write of an entity wherever it is called from, and chooses the fix. */
record OrmRules(OrmAnalysis orm, FencedEntities entities, Roles roles) {

    record Fault(String problem, String fix) {}

    /** {@code locked} is whether the row is new or came from a locked load. */
    Optional<Fault> fault(Mention write, FencedTable table, boolean locked) {
        boolean byJob = !isNonJob(write, table);
        if (table.hasEpochColumn()) {
            List<Entity> mapped = entities.all().stream()
                    .filter(entity -> entities.fenced(entity.rows()).contains(table))
                    .toList();
            if (byJob && (!locked || table.comparison() == FencedTable.Comparison.STRICT)) {
                return Optional.of(new Fault("without checking the row's epoch", OrmMessages.useLockedLoad(table)));
            } else if (mapped.isEmpty()
                    || mapped.stream()
                            .anyMatch(entity -> entities.epochMapping(entity, table) == EpochMapping.WRITABLE)) {
                return Optional.of(new Fault("and may write back an old epoch", OrmMessages.mapEpoch(table)));
            } else if (byJob && !mayUseEpoch(write)) {
                return Optional.of(new Fault("outside a @FencedWrite method", OrmMessages.markMethod(table)));
            }
        }
        return byJob ? forbidden(write.member(), table) : Optional.empty();
    }

    /** Whether the code is in a non-job writer for the table, or in a private method that only such writers call. */
    private boolean isNonJob(Mention write, FencedTable table) {
        Member member = write.member();
        if (member.method().isPrivate()) {
            Set<Context> contexts = orm.scopes().at(member, write.at());
            if (!contexts.isEmpty()) {
                return contexts.stream().allMatch(each -> each.reason(table).isPresent());
            }
        }
        return roles.nonJobTables(member).keySet().stream().anyMatch(each -> each.matches(table.name()))
                && JobCode.of(orm.graph().module())
                        .at(orm.graph().body(member), write.at())
                        .isEmpty();
    }

    private boolean mayUseEpoch(Mention write) {
        Member member = write.member();
        return member.method().isPrivate()
                || roles.fencedWrite(member).isPresent()
                || new JobMethods(orm.graph()).isJob(member)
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
