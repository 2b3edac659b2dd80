package dev.fencing.sqlrules.message;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Interleaving;
import dev.fencing.finding.Rule;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.Protocol;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The messages for statements of a claim table that do not fit together. */
public record ProtocolMessages(ProtocolCollector protocols, ClaimTable table, Wording wording) {

    /** Reports a move's fault. {@code condition} is what its statement should also require. */
    public Diagnostic of(Move move, Protocol.Fault fault, String condition) {
        String name = wording.table(table.name());
        if (fault.order().get(0).orElseThrow().role() != Move.Role.CLAIM) {
            return withOrder(
                            Rule.UnfencedClaim,
                            "This claim compares an epoch that it has read, so it also takes a job of " + name
                                    + " that was cancelled since.",
                            Advice.of("Repeat the test of " + wording.column(table.statusColumn())
                                    + " by which the job was selected in the claim's condition."),
                            fault)
                    .keyed("seen epoch");
        }
        boolean revives = move.role() == Move.Role.CLAIM || move.role() == Move.Role.OTHER;
        return withOrder(
                        revives ? Rule.RevivedJob : Rule.UnfencedAcknowledgement,
                        revives
                                ? "This statement is meant for expired leases, but it also takes a job of " + name
                                        + " that has finished, which may then run again."
                                : "This statement still finds its job in " + name
                                        + " after other code has given the job up.",
                        Advice.of((revives
                                        ? "Wherever it tests for expiry, also require: AND "
                                        : "Add to its whole condition: AND ")
                                + condition
                                + (wording.mappedTable().isPresent()
                                        ? ". Use the entity's alias, and the constant if the status is an enum."
                                        : "")),
                        fault)
                .keyed("require", condition);
    }

    /** Reports a change without the epoch, after {@code step} has stored a status that is held but not declared so. */
    public Diagnostic undeclaredStatus(Move step) {
        return Diagnostic.of(
                        Rule.UnfencedAcknowledgement,
                        "This write to " + wording.table(table.name()) + " does not compare "
                                + wording.column(table.epochColumn()) + ", although a worker still holds a job that is "
                                + step.status() + ", as "
                                + fileName(protocols.statementOf(step).path()) + " shows.",
                        "Add " + step.status() + " to the claimed statuses, and compare the claim's epoch here.")
                .keyed(
                        "still held",
                        step.status(),
                        fileName(protocols.statementOf(step).path()));
    }

    /** Reports a move that excludes the status of {@code storing} in another letter case. */
    public Diagnostic misspelt(Move move, Move storing) {
        return withOrder(
                        move.role() == Move.Role.CLAIM ? Rule.UnfencedClaim : Rule.UnfencedAcknowledgement,
                        "This statement still finds a job of " + wording.table(table.name()) + " that is "
                                + storing.status() + ", because it excludes that status in another letter case.",
                        Advice.of("Spell it " + storing.status() + ", as it is stored."),
                        new Protocol.Fault(List.of(Optional.of(storing), Optional.of(move)), List.of(storing)))
                .keyed("misspelt", storing.status());
    }

    /** Adds the order in which a holder does not notice that its claim has ended. */
    public Diagnostic unnoticed(Diagnostic alone, Protocol.Fault fault) {
        // The fix for a statement without the epoch also adds the test of the status.
        boolean follows = fault.partners().stream()
                .filter(each -> each.role() != Move.Role.CHECK)
                .map(protocols::isRejected)
                .reduce(Boolean::logicalAnd)
                .orElse(false);
        ProtocolCollector.Statement last = protocols.statementOf(
                fault.order().get(fault.order().size() - 1).orElseThrow());
        return withOrder(
                        alone.rule(),
                        alone.message() + " The worker still finds the job in " + fileName(last.path())
                                + (last.line() == 0 ? "" : ":" + last.line()) + ".",
                        follows ? alone.advice().as(FixKind.MEND_WORKER) : alone.advice(),
                        fault)
                .ofKind(follows ? FaultKind.OTHER_STATEMENT : alone.faultKind())
                .keyed(alone.key());
    }

    /** Explains why a statement cannot rely on the conditions of the holder's statements. */
    public static Diagnostic besideUnread(Diagnostic alone, String path) {
        return Diagnostic.of(
                        alone.rule(),
                        alone.message() + " The holder may have a statement in " + fileName(path)
                                + " that was not read.",
                        alone.advice().as(FixKind.MEND_OTHERS))
                .ofKind(FaultKind.OTHER_STATEMENT)
                .keyed(alone.key(), "unread", fileName(path));
    }

    /** Leaves a statement to the plugin, because javac does not see the worker. */
    public Diagnostic outOfView(Diagnostic alone) {
        return Diagnostic.of(
                        Rule.UnverifiableSql,
                        "This write ends a claim in " + wording.table(table.name())
                                + " only if each statement of the holder notices it. Those are not in this compilation, so the build plugin decides.",
                        alone.advice().as(FixKind.RUN_PLUGIN))
                .ofKind(FaultKind.UNSEEN_WORKER)
                .keyed("out of view");
    }

    private Diagnostic withOrder(Rule rule, String problem, Advice advice, Protocol.Fault fault) {
        List<Interleaving.Step> steps = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        Move leasing = fault.order().get(0).orElseThrow();
        for (Optional<Move> move : fault.order()) {
            leasing = move.filter(Move::renews).orElse(leasing);
            // An expiry is shown at the statement that has set the lease.
            ProtocolCollector.Statement at = protocols.statementOf(move.orElse(leasing));
            boolean isFirstClaim = steps.isEmpty() && leasing.role() == Move.Role.CLAIM;
            keys.add(VariantKey.of(
                    move.map(ProtocolMessages::keyOf), at.line() == 0 ? "" : fileName(at.path()), at.line()));
            String what = isFirstClaim
                    ? "worker A claims the job"
                    : move.map(ProtocolMessages::describe).orElse("the lease expires");
            steps.add(new Interleaving.Step(what, at.path(), at.line()));
        }

        return Diagnostic.of(rule, problem, advice)
                .keyed(keys)
                .shownBy(new Interleaving(
                        steps,
                        fault.partners().stream()
                                .map(each -> protocols.statementOf(each).sql())
                                .distinct()
                                .toList()));
    }

    private static String keyOf(Move move) {
        return switch (move.role()) {
            case CLAIM, CHECK -> move.role().name();
            case HOLDER, UNFENCED -> VariantKey.of(Move.Role.HOLDER, keyOfChange(move));
            case OTHER, OVERRULE, PURGE -> VariantKey.of(Move.Role.OTHER, keyOfChange(move));
        };
    }

    private static String keyOfChange(Move move) {
        if (move.deletes()) {
            return "delete";
        } else if (!move.status().isEmpty()) {
            return VariantKey.of("status", move.status());
        }
        return move.endsClaim() ? "end" : VariantKey.of("update", move.renews());
    }

    private static String describe(Move move) {
        return switch (move.role()) {
            case CLAIM -> "worker B claims it";
            case CHECK -> "A passes its claim check";
            case HOLDER, UNFENCED -> "A " + change(move);
            case OTHER, OVERRULE, PURGE -> "other code " + change(move);
        };
    }

    private static String change(Move move) {
        if (move.deletes()) {
            return "deletes it";
        } else if (!move.status().isEmpty()) {
            return "sets it to " + move.status();
        } else if (move.endsClaim()) {
            return "ends the claim";
        }
        return move.renews() ? "renews the lease" : "updates it";
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
