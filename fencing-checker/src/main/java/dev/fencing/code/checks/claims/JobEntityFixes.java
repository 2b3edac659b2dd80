package dev.fencing.code.checks.claims;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.Initiators;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.commit.Gap;
import dev.fencing.code.counters.SharedCounters;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Trees;
import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.message.CallerFixes;
import dev.fencing.rule.message.ClaimMessages;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.Wording;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the fix for a method that changes a job's entity, in the terms of Java, and for whoever runs the method.
 *
 * @param changesEpoch whether the method already assigns the epoch
 */
record JobEntityFixes(
        CallGraph graph,
        Declarations declarations,
        Member member,
        ClaimTable table,
        Optional<Entities.Entity> mapped,
        boolean changesEpoch) {

    String entity() {
        return mapped.map(Entities.Entity::name).orElse(table.name().toString());
    }

    String epoch() {
        return attribute(table.epochColumn());
    }

    String value() {
        return table.hasTicket() ? "ticket" : "epoch";
    }

    boolean claims() {
        return graph.module().methods().callee(member).claims();
    }

    /** Returns the fix for a write by the library's method {@code kind}. The gap is that of a locked entity. */
    String of(String kind, Optional<Gap> gap) {
        String fix;
        if (gap.isEmpty()) {
            fix = "Use " + query(kind);
        } else if (gap.get().asksForLock()) {
            fix = gap.get().fix() + " " + afterLock() + " Or use " + query(kind)
                    + (hasVersion() ? " If @Version makes it safe, " + ClaimMessages.ON_ONE_STATEMENT : "");
        } else {
            fix = gap.get().lowersEpoch() && !claims() ? ownColumn() : gap.get().fix();
        }
        boolean mayOverwrite = !claims() && ManagedEntities.insertsOrUpdates(kind);
        return (gap.filter(each -> !each.asksForLock()).isEmpty() ? annotation() : "")
                + fix
                + (mayOverwrite
                        ? " To enqueue a job, use persist or an insert: saving a new object with an assigned key overwrites the job that has it."
                        : "");
    }

    /** Returns the fix for the finding about the statement that a locked entity amounts to. */
    String of(Finding statement) {
        return statement.fixKind() == FixKind.DEPENDS_ON_CALLER || (statement.fixKind() == FixKind.CLAIM && claims())
                ? annotation() + afterLock()
                : statement.remedy().map(each -> each + "\n").orElse("")
                        + "A condition may also be tested in Java, between the lock and the first change.";
    }

    private boolean isOfOperator() {
        return !claims()
                && (JobCode.isNonJobWriter(member) || Initiators.of(graph).areOnly(Initiators.Kind.REQUEST, member));
    }

    private boolean hasVersion() {
        return mapped.stream()
                .flatMap(each -> graph.module().hierarchy(each.in()).stream())
                .flatMap(ProgramIndex.Known::fields)
                .anyMatch(each -> Trees.hasAnnotation(each.field().annotations(), "Version"));
    }

    private String annotation() {
        return isOfOperator()
                        && new Roles(graph.module())
                                .nonJobTables(member).keySet().stream().noneMatch(table.name()::matches)
                ? Initiators.ONLY_REQUESTS + "Annotate " + PathMessages.name(member) + " with " + nonJobWriter() + ". "
                : "";
    }

    private String nonJobWriter() {
        return PathMessages.language(member).nonJobWriter(table.name().toString(), false);
    }

    private String afterLock() {
        if (claims()) {
            boolean isMapped = mapped.stream()
                    .allMatch(each ->
                            graph.module().field(each.className(), epoch()).isPresent());
            return "After the lock, test that the job is free unless the query does, and "
                    + (table.hasTicket() ? "store a new random UUID in " : "add 1 to ") + epoch() + "."
                    + (isMapped ? "" : " First add that attribute to " + entity() + ".");
        }
        String ending = "it may change the status of a running job, also "
                + (table.hasTicket() ? "set " + epoch() + " to null" : "add 1 to " + epoch())
                + ", which stops the worker.";
        boolean mayReset = changesEpoch && !table.hasTicket();
        if (isOfOperator()) {
            return mayReset ? ownColumn() : "If " + ending;
        }
        return "After the lock, a worker may go on only if " + epoch() + " equals its claim's " + value()
                + (table.hasStatus()
                        ? " and " + attribute(table.statusColumn()) + " is "
                                + String.join(" or ", table.claimedStatuses())
                        : "")
                + ". Pass that " + value() + " in a parameter with @FencingEpoch."
                + (Initiators.of(graph).areOnly(Initiators.Kind.WORKER, member)
                        ? ""
                        : " A cancel or retry needs a method of its own with " + nonJobWriter() + "."
                                + (mayReset ? "" : " If " + ending))
                + (mayReset ? " " + ownColumn() : "");
    }

    private String ownColumn() {
        return CallerFixes.forReset(table, Wording.ofEntity(table.name(), Map.of(table.epochColumn(), epoch())));
    }

    private String query(String kind) {
        String next = SharedCounters.in(graph.module(), declarations)
                .nextValues()
                .getOrDefault(table.epochColumn(), epoch() + " + 1");
        if (claims()) {
            return "an update query that sets " + epoch()
                    + (table.hasTicket() ? " to a new random UUID" : " = " + next)
                    + " where the row is free, and test its count. Then read the job again by its key, and return that."
                    + (mapped.filter(Entities.Entity::tracked).isPresent()
                            ? " Put @Modifying(flushAutomatically = true, clearAutomatically = true) on the update, or JPA returns the entity with its old "
                                    + value() + "."
                            : "");
        }
        boolean deletes = ManagedEntities.deletes(kind);
        String query = (deletes ? "a delete" : "an update") + " query on " + entity();
        if (isOfOperator()) {
            return query + " that excludes claimed rows"
                    + (deletes
                            ? ", or that has this annotation."
                            : ", or that has this annotation and sets " + epoch() + " = "
                                    + (table.hasTicket() ? "NULL" : next) + ".");
        }
        return query + " whose condition has " + epoch() + " = :" + value()
                + (table.hasStatus() ? " and the held status" : "")
                + ", or excludes claimed rows, and test its count.";
    }

    private String attribute(String column) {
        return mapped.map(each -> Entities.of(graph.module()).attribute(each, column))
                .orElse(column);
    }
}
