package dev.fencing.java.claims.fixes;

import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fixes for errors that an assumption would settle. Such code already has the step that the usual fix asks for, in
 * a form that the check cannot follow.
 */
public final class AssumptionFixes {

    private AssumptionFixes() {}

    /** Returns nothing if the usual fix fits. */
    public static Optional<String> of(Finding finding, Set<Doubt> doubts, List<Member> code, CallGraph graph) {
        if (finding.fixKind() == FixKind.MARK_EPOCH) {
            return Optional.empty();
        }
        if (finding.rule() != Rule.UnfencedClaim
                && !finding.fixKind().stopsJob()
                && !doubts.isEmpty()
                && doubts.stream()
                        .allMatch(each ->
                                each.premise() == Premise.SAME_JOB && servesRemoteWorker(each.member(), graph))) {
            return Optional.of(
                    "Receive the epoch or ticket in a parameter with @FencingEpoch, and pass it on without any conversion.");
        }
        return Stream.of(
                        Premise.SQL_CHECKS_CLAIM,
                        Premise.SAME_TRANSACTION,
                        Premise.FRESH_ENTITY,
                        Premise.NO_FURTHER_WORK,
                        Premise.SAME_JOB)
                .filter(premise -> doubts.stream().anyMatch(each -> each.premise() == premise))
                .flatMap(premise -> of(finding, premise, code, graph).stream())
                .findFirst();
    }

    private static Optional<String> of(Finding finding, Premise premise, List<Member> code, CallGraph graph) {
        Rule rule = finding.rule();
        boolean isWrite = rule == Rule.UnfencedWrite;
        boolean needsCheck = isWrite || rule == Rule.UnfencedAcknowledgement;
        return switch (premise) {
            case SQL_CHECKS_CLAIM ->
                when(
                        needsCheck || rule == Rule.UnfencedClaim,
                        "Use a plain UPDATE, DELETE or SELECT … FOR UPDATE for each job, with the key and the epoch or ticket as parameters of its WHERE clause."
                                + (isWrite ? " Write after it, in the same transaction." : ""));
            case SAME_TRANSACTION ->
                when(
                        isWrite && finding.fixKind() != FixKind.MEND_BOUNDARY,
                        "Move the claim check directly before this write, and both into a new @Transactional method of an injected bean, on the default DataSource.");
            case FRESH_ENTITY ->
                when(
                        isWrite && finding.fixKind() != FixKind.MEND_CHECK && writesEntity(finding),
                        "Load this entity after the claim check, and change that object.");
            case NO_FURTHER_WORK ->
                when(
                        rule == Rule.FencedOutSwallowed,
                        "No work for this job is known to follow. To prove that, return whether the write was applied, and test that outcome in each caller.");
            case SAME_JOB ->
                when(
                        needsCheck || rule == Rule.EpochNotFromClaim,
                        returnsOnlyKeys(code, graph)
                                ? "Let the claim return each key with its ticket, in a record with @FencingEpoch on the ticket. Pass both on from that record."
                                : "Pass the claim's result to this code as an argument, with no queue, map, field or conversion on the way. Take the job's values only from that.");
            case SAVES_LOCKED_JOB -> Optional.empty();
        };
    }

    private static boolean writesEntity(Finding finding) {
        return finding.evidence().paths().stream()
                .flatMap(each -> each.writes().stream())
                .anyMatch(each -> each.sql().isEmpty());
    }

    /** The result of such a claim has no ticket to pass on. */
    private static boolean returnsOnlyKeys(List<Member> code, CallGraph graph) {
        EpochTypes epochs = EpochTypes.of(graph.module());
        Links links = Links.of(graph);
        Set<Member> callers = links.above(code.stream());
        // A program may have several queues.
        List<Member> own = epochs.claimMethods().stream()
                .filter(claim -> !Collections.disjoint(callers, links.above(Stream.of(claim))))
                .toList();
        List<Member> claims = own.isEmpty() ? epochs.claimMethods() : own;
        return epochs.hasTickets()
                && !claims.isEmpty()
                && claims.stream()
                        .flatMap(claim -> graph.callers(claim).stream())
                        .map(site -> graph.body(site.caller()).type(site.call()))
                        .allMatch(type -> type.isContainer()
                                && !ClaimTypes.isOptional(type.name())
                                && Containers.isValue(type.content().name()));
    }

    /** The result of a claim cannot be passed to a method that only a framework calls, such as a request handler. */
    private static boolean servesRemoteWorker(Member member, CallGraph graph) {
        return graph.callers(member).isEmpty()
                && !member.method().parameters().isEmpty()
                && !Links.of(graph)
                        .above(EpochTypes.of(graph.module()).claimMethods().stream())
                        .contains(member);
    }

    private static Optional<String> when(boolean applies, String fix) {
        return applies ? Optional.of(fix) : Optional.empty();
    }
}
