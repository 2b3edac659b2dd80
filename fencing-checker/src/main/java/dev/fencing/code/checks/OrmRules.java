package dev.fencing.code.checks;

import dev.fencing.code.entity.JobMethods;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.Roles;
import dev.fencing.code.entity.TransactionScopes.Kind;
import dev.fencing.code.entity.TransactionScopes.Scope;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.models.mapping.FencedEntities.EpochMapping;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.table.FencedTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether one JPA write is fenced, and chooses the fix if it is not. */
record OrmRules(OrmAnalysis orm, FencedEntities entities, Roles roles) {

    record Fault(String problem, String fix) {}

    /** {@code locked} is whether the row is new or came from a locked load. */
    record Write(Member member, Span at, Set<Scope> scopes, FencedTable table, boolean locked) {}

    Optional<Fault> fault(Write write) {
        FencedTable table = write.table();
        boolean byJob =
                write.scopes().stream().anyMatch(scope -> scope.reason(table).isEmpty());
        if (table.hasEpochColumn()) {
            List<Entity> mapped = entities.all().stream()
                    .filter(entity -> entities.fenced(entity.rows()).contains(table))
                    .toList();
            if (byJob && (!write.locked() || table.comparison() == FencedTable.Comparison.STRICT)) {
                return Optional.of(new Fault("without checking the row's epoch", OrmMessages.useLockedLoad(table)));
            } else if (mapped.isEmpty()
                    || mapped.stream()
                            .anyMatch(entity -> entities.epochMapping(entity, table) == EpochMapping.WRITABLE)) {
                return Optional.of(new Fault("and may write back an old epoch", OrmMessages.mapEpoch(table)));
            }
        }
        return outside(write).or(() -> byJob ? forbidden(write.member(), table) : Optional.empty());
    }

    Optional<Fault> outside(Write write) {
        Set<Kind> kinds = write.scopes().stream()
                .filter(scope ->
                        !scope.isFenced() && scope.reason(write.table()).isEmpty())
                .map(Scope::kind)
                .collect(Collectors.toSet());
        if (kinds.isEmpty()) {
            return Optional.empty();
        }
        JobMethods jobs = new JobMethods(orm.graph());
        if (jobs.annotation(write.member()).isPresent() && !jobs.canBeProxied(write.member())) {
            return Optional.of(new Fault(
                    "in a @FencedJob method that no proxy can intercept",
                    OrmMessages.allowProxy(write.member(), orm.graph())));
        } else if (kinds.contains(Kind.DETACHED)) {
            return Optional.of(new Fault(
                    "in code that may run outside a fenced transaction",
                    OrmMessages.STAY
                            + (jobs.isJob(write.member())
                                    ? ""
                                    : " " + OrmMessages.useTransaction(write.table(), write.member()))));
        } else if (kinds.contains(Kind.CLAIMED)) {
            return Optional.of(
                    new Fault(
                            "under a lease but outside a fenced transaction",
                            "Wrap it in FencedTransactions.runInTransaction. If one transaction is enough, use a @FencedJob method instead of this lease."));
        } else if (orm.scopes().hasUnknownCallers(write.member()) && roles.isJob(write.member())) {
            return Optional.of(new Fault(
                    "in a method that a framework calls without a fenced transaction",
                    OrmMessages.annotateJob(write.member(), orm.graph())));
        } else if (kinds.contains(Kind.NON_JOB)) {
            return Optional.of(new Fault(
                    "in a @NonJobWriter for other tables",
                    "Add \"" + write.table().name() + "\" to its tables."));
        } else if (!write.member().method().isPrivate()
                && roles.fencedWrite(write.member()).isEmpty()
                && orm.scopes().callers(write.member()).stream()
                        .anyMatch(site -> orm.scopes().isFenced(site.caller(), site.call()))) {
            return Optional.of(new Fault("outside a @FencedWrite method", OrmMessages.markMethod(write.table())));
        }
        boolean uncalled = roles.fencedWrite(write.member()).isPresent()
                && orm.graph().callers(write.member()).isEmpty();
        return Optional.of(new Fault(
                "outside a fenced transaction",
                OrmMessages.useTransaction(write.table(), write.member())
                        + (uncalled ? " If the job is in another module, add a FencedTransaction parameter." : "")));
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
                        "Move the write into a @FencedWrite method of " + name + "."));
    }
}
