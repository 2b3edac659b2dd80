package dev.fencing.java.claims;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Causality;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Interleaving;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.fixes.CausalLinks;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.proofs.CheckedCommitProof;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.ReportedPath;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.sql.tables.Declarations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Proves the writes that the application's own transactions fence by a claim check, and says why a proof fails. */
public final class OwnTransactions {

    private final CallGraph graph;
    private final CheckedCommitProof checked;

    /**
     * {@code writes} gives the writes of each member itself, and {@code compiled} the methods without source that may
     * have one.
     */
    public OwnTransactions(
            ClaimAnalysis analysis,
            Declarations declarations,
            Function<Member, List<PathWrite>> writes,
            Predicate<Member> reachesWrite,
            Supplier<Stream<Member>> compiled) {
        this.graph = analysis.proofs().model().graph();
        this.checked = new CheckedCommitProof(analysis.proofs().prover(), declarations, writes, reachesWrite, compiled);
    }

    /** Returns the proof that the search for paths tries on its way up. */
    public Paths.ClaimChecks proof() {
        return checked;
    }

    /** Whether the application fences by its own claims alone, so that the runtime is no remedy. */
    public boolean areOnlyFence() {
        return checked.isOnlyFence();
    }

    /** Whether a path is meant to be fenced by a claim check in the application's own transaction. */
    public boolean areMeantToFence(ReportedPath route) {
        PathStep step = route.step();
        boolean mayBeWorker = route.start().isBackground()
                || (route.start() == Start.UNKNOWN
                        && route.verdict() == PathVerdict.REJECTED
                        && !step.reach().isCovered());
        return !step.reach().table().hasEpochColumn()
                && !(step.next() instanceof PathStep.Refused)
                && (step.reach().check() == Reach.Check.UNSEEN
                        || (route.start() != Start.JOB
                                && route.verdict() == PathVerdict.REJECTED
                                && checked.mayCheck(step.member())
                                && !step.reach().isCovered())
                        || (mayBeWorker && checked.isOnlyFence()));
    }

    /**
     * Words the finding for a path that a claim check is {@linkplain #areMeantToFence meant to fence}, but for which
     * that is not proved.
     *
     * @param at the finding, so far only with its place
     * @param calls the words that name the calls on the path
     */
    public Finding unproved(Finding at, ReportedPath route, String calls, Supplier<CallPaths> evidence) {
        PathStep step = route.step();
        String subject =
                step.own().map(PathWrite::subject).orElse("This call writes") + " the fenced table " + step.table();
        if (route.verdict() == PathVerdict.UNKNOWN) {
            return at.as(Rule.UnknownEntryPoint)
                    .saying(
                            subject + ", and its claim check may be in another module or a mapper file" + calls + ".",
                            "Run the check of the Maven or Gradle plugin, which reads those, and decides.")
                    .along(evidence.get());
        }
        Gap fault = gapOf(route);
        Finding finding = at.saying(subject + ", but " + fault.problem() + calls + ".", fault.fix())
                .fixedBy(fault.fixKind())
                .depending(fault.check()
                        .map(method -> CausalLinks.onCheckIn(method, graph))
                        .orElse(Causality.NONE))
                .relatedTo(fault.exit()
                        .flatMap(exit -> exit.line()
                                .map(line -> new Interleaving.Step(
                                        "The transaction commits after this.", exit.path(), line))));
        // A statement that is reported for all of its callers has no paths.
        boolean isForAll = step.own().flatMap(PathWrite::ofStatement).isPresent()
                && route.start().hasClaim()
                && !route.foreign()
                && !route.isMoved();
        return isForAll ? finding : finding.along(evidence.get());
    }

    /**
     * Returns the fix for the worker of a claim table, which needs a claim check and no lease, even if other jobs use
     * the runtime.
     */
    public Optional<String> fixOfWorker(ReportedPath route) {
        Reach reach = route.step().reach();
        if (reach.table().hasEpochColumn()
                || reach.isCovered()
                || !(route.start() == Start.CLAIMED || route.lacksLease())) {
            return Optional.empty();
        }
        return checked.claimOf(route.first().member())
                .map(claim -> (graph.module().methods().callee(claim).claims()
                                ? ""
                                : "Annotate " + claim.sourceName()
                                        + " with @ClaimStatement, and its epoch with @FencingEpoch. ")
                        + Gap.NO_CHECK.fix());
    }

    /** Reports the writes that take their values from another claim than the one that they check. */
    public void checkMismatches(Member member, FileFindings findings) {
        checked.mismatches(member)
                .forEach(each -> findings.add(
                        member,
                        Rule.UnfencedWrite,
                        each.root(),
                        each.table(),
                        "The write of " + each.table() + " in " + each.member().sourceName()
                                + each.limit()
                                        .map(limit -> " must take its values from the claim that it checks, but "
                                                + limit.problem() + ".")
                                        .orElse(
                                                " takes values from more than one claim, and its claim check covers only one of them."),
                        each.limit()
                                .map(Gap::fix)
                                .orElse("Take the key, the epoch and the written values from the same job.")));
    }

    private Gap gapOf(ReportedPath route) {
        Gap gap = checked.fault(route.steps());
        Member first = route.first().member();
        boolean isStored = route.start() == Start.ESCAPED && first.field().isPresent();
        return isStored && gap.kind() == GapKind.NO_CHECK ? GapKind.STORED_FUNCTION.of(first.sourceName()) : gap;
    }
}
