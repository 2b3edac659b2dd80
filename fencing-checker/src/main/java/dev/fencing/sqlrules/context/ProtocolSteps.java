package dev.fencing.sqlrules.context;

import dev.fencing.finding.JobStep;
import dev.fencing.finding.Rule;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.Protocol;
import dev.fencing.sql.tables.ClaimTable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the statements of the declared claim tables for the reports. */
public final class ProtocolSteps {
    private ProtocolSteps() {}

    public static List<JobStep> of(ProtocolCollector protocols, ClaimTable table) {
        return protocols.statementsOf(table.name()).entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getValue().get(0).role()))
                .map(each -> step(protocols, table, each.getKey(), each.getValue()))
                .distinct()
                .toList();
    }

    /** Returns the statements that do not fit the others of their table, each with the rule that it breaks. */
    public static Map<ProtocolCollector.Statement, Rule> faults(ProtocolCollector protocols, ClaimTable table) {
        Map<ProtocolCollector.Statement, Rule> found = new LinkedHashMap<>();
        protocols
                .statementsOf(table.name())
                .forEach((at, moves) -> moves.forEach(move -> protocols
                        .of(table.name())
                        .flatMap(each -> each.faultOf(move))
                        .ifPresent(fault -> {
                            boolean revives = (move.role() == Move.Role.CLAIM || move.role() == Move.Role.OTHER)
                                    && fault.order().get(0).orElseThrow().role() == Move.Role.CLAIM;
                            found.put(at, revives ? Rule.RevivedJob : Rule.UnfencedAcknowledgement);
                        })));
        return found;
    }

    private static JobStep step(
            ProtocolCollector protocols, ClaimTable table, ProtocolCollector.Statement at, List<Move> moves) {
        Move first = moves.get(0);
        Optional<Protocol> protocol = protocols.of(table.name());
        List<String> held = table.hasStatus()
                ? table.claimedStatuses().stream()
                        .map(each -> protocol.map(known -> known.spelling(each)).orElse(each))
                        .toList()
                : List.of(JobStep.HELD);
        List<String> from = first.needsHeldJob() || first.role() == Move.Role.HOLDER || first.role() == Move.Role.CHECK
                ? held
                : List.of(JobStep.ANY);
        if (first.role() == Move.Role.CLAIM && !first.needsHeldJob()) {
            List<String> waiting = protocol.stream()
                    .flatMap(known -> at.literals().stream().filter(known::claimsFrom))
                    .distinct()
                    .toList();
            from = waiting.isEmpty() ? List.of(JobStep.FREE) : waiting;
        }
        JobStep.Actor actor = switch (first.role()) {
            case CLAIM -> JobStep.Actor.CLAIM;
            case HOLDER, CHECK -> first.reaps() ? JobStep.Actor.REAPER : JobStep.Actor.WORKER;
            case OTHER, OVERRULE, PURGE, UNFENCED -> first.reaps() ? JobStep.Actor.REAPER : JobStep.Actor.OTHER;
        };
        return new JobStep(
                table.name().toString(),
                at.path(),
                at.line(),
                "",
                actor,
                from,
                moves.stream()
                        .flatMap(move -> after(move, table, held))
                        .distinct()
                        .toList());
    }

    private static Stream<String> after(Move move, ClaimTable table, List<String> held) {
        if (move.deletes()) {
            return Stream.of(JobStep.NO_ROW);
        } else if (!move.status().isEmpty()) {
            return Stream.of(move.status());
        } else if (move.role() == Move.Role.CLAIM) {
            return held.stream();
        }
        return move.endsClaim() ? Stream.of(table.hasStatus() ? JobStep.ANY : JobStep.FREE) : Stream.empty();
    }
}
