package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Fix;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.NamedMethods;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.ReportedPath;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.sqlrules.message.Language;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the fix for the paths of a finding, by the kind of work that begins them. If no action is safe for all such
 * code, there is none. The rule's page has the other ways, and the exemptions.
 */
public final class PathFixes {

    private final CallGraph graph;
    private final CallContexts contexts;
    private final PathMessages messages;
    private final HandOffAdvice handOffs;
    private final LeaseFixes leases;
    private final WriterAdvice writers;

    public PathFixes(CallGraph graph, CallContexts contexts, Paths paths, boolean hasOnlyOwnClaims, Language language) {
        this.leases = new LeaseFixes(graph, contexts, paths, hasOnlyOwnClaims, language);
        this.writers = new WriterAdvice(graph, language);
        this.graph = graph;
        this.contexts = contexts;
        this.messages = new PathMessages(graph);
        this.handOffs = new HandOffAdvice(graph);
    }

    /**
     * Returns the fix for routes that have the same remedy.
     *
     * @param chain the steps of the first route, down to its write
     */
    public Fix fix(List<ReportedPath> routes, List<PathStep> chain) {
        ReportedPath route = routes.get(0);
        Reach reach = route.step().reach();
        if (reach.isCovered() && reach.table().hasEpochColumn()) {
            String epoch = SpringPresence.of(graph).isAbsent(route.first().member())
                    ? "execution.token().epoch()"
                    : JobAdvice.CURRENT_EPOCH;
            return route.start() == Start.JOB || route.start().hasClaim()
                    ? Fix.of("Call a @FencedWrite method instead.")
                    : leases.startJob(route, "")
                            .then(Fix.of("Call a @FencedWrite method instead of the writer, in a transaction and with "
                                    + epoch + "."));
        }
        return remedy(routes, chain);
    }

    private Fix remedy(List<ReportedPath> routes, List<PathStep> chain) {
        ReportedPath route = routes.get(0);
        Member first = route.first().member();
        if (new FencedJobMethods(graph).isOfMigration(first)) {
            return Fix.of(MigrationAdvice.allow(first, route.step().reach().table()));
        }
        Optional<Fix> ofHandlers = leases.forHandlers(route);
        if (ofHandlers.isPresent()) {
            return ofHandlers.get();
        } else if (route.isMoved() && (route.lacksLease() || route.verdict() == PathVerdict.UNKNOWN)) {
            return route.step().reach().onJobConnection() || messages.isOnOtherPool(chain)
                    ? leases.forEach(routes)
                    : leases.handOver(route, chain);
        }
        // A job may trigger what looks like an entry point, such as its fallback or an entity listener.
        Optional<String> inJob = !route.foreign()
                        && Set.of(Start.UNKNOWN, Start.REQUEST, Start.EVENT).contains(route.start())
                ? handOffs.forEntryPoint(first)
                : Optional.empty();
        if (inJob.isPresent()) {
            return Fix.of(inJob.get());
        }
        if (Set.of(Start.REQUEST, Start.HANDLER).contains(route.start())
                && JobCode.of(graph.module()).hasClaim(first)) {
            return Fix.of(underClaim(first));
        }
        List<PathStep> below = chain.subList(1, chain.size());
        return switch (route.start()) {
            case JOB, ESCAPED -> leases.handOver(route, chain);
            case UNFENCED -> Fix.of("Move the write out of runUnfenced.");
            case UNPROXIED -> Fix.of(OrmMessages.allowProxy(route.step().member(), graph));
            case CLAIMED, ASSUMED -> Fix.of(underClaim(first));
            case SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN ->
                messages.handOff(below).isPresent() ? leases.handOver(route, below) : leases.startJob(route, "");
            // A listener is no request, even in a controller.
            case REQUEST ->
                FrameworkCalls.of(graph).isListener(first)
                        ? ofUnknown(route, chain)
                        : Fix.shared(Names.capitalize(declare(route, chain)));
            case NON_JOB, HANDLER -> Fix.shared(Names.capitalize(declare(route, chain)));
            // On its publisher's thread it could take no lease, and on another an exemption would let it write late.
            case EVENT -> Fix.NONE;
            case UNCALLED ->
                messages.isOnOtherPool(chain) ? new PoolAdvice(graph).fix(chain) : leases.startJob(route, "");
            case POSSIBLE, UNKNOWN -> ofUnknown(route, chain);
        };
    }

    private String declare(ReportedPath route, List<PathStep> chain) {
        boolean needsJob = route.step().reach().cover() == Reach.Cover.NONE
                && leases.ofSameCall(route.step())
                        .anyMatch(each -> each.reach().cover() == Reach.Cover.IMPOSSIBLE
                                && each.reach().onJobConnection());
        return needsJob
                ? "give it a @NonJobWriter method of its own, because this call also reaches code that only a job may run."
                : writers.declare(chain, route.steps().size() - 1, tables(route.step()));
    }

    /** A call has one finding however many tables it writes, and that goes only if the writer names them all. */
    private List<String> tables(PathStep step) {
        Stream<PathStep> others = leases.ofSameCall(step)
                .filter(each -> each.reach().cover() == step.reach().cover()
                        && each.reach().open().isEmpty()
                        && !each.reach().table().hasEpochColumn());
        return Stream.concat(Stream.of(step), others)
                .map(PathStep::table)
                .distinct()
                .toList();
    }

    /** Returns the fix for code that has a claim, but writes on a connection that does not check it. */
    private String underClaim(Member member) {
        return SpringPresence.of(graph).isAbsent(member)
                        || new MemberRoles(graph.module()).takes(member, FencingRuntime.TRANSACTION)
                ? "Write on tx.connection() of a FencedTransaction."
                : "Run it in a fenced transaction, such as that of a @FencedJob method.";
    }

    /** The fix keeps its condition, because declaring a job to be a non-job writer would leave it unfenced. */
    private Fix ofUnknown(ReportedPath route, List<PathStep> chain) {
        PathStep first = route.first();
        Member member = first.member();
        String subject = "If " + (route.isMoved() ? member.sourceName() : "it");
        boolean isWarning = route.verdict() == PathVerdict.UNKNOWN;
        if (WriterAdvice.isGeneric(first)
                && contexts.of(member).stream().allMatch(each -> each.start() == Start.UNKNOWN)) {
            return Fix.of("Call this generic method only from jobs and non-job writers.");
        } else if (member.isConstructor()) {
            // It may write at startup, or only register a callback that any code runs later.
            return Fix.NONE;
        } else if (EntryPoints.of(graph).mayBeJob(member)
                || (EntryPoints.of(graph).mayHaveUnseenCaller(member)
                        && Links.of(graph).to(member).isEmpty())
                || NamedMethods.of(graph).isInvoked(member)
                || route.start() == Start.POSSIBLE
                || (!member.method().annotations().isEmpty() && servesFencedJob(member))
                || (isWarning && !writers.fits(member))) {
            return leases.startJob(route, subject + " is background work, ");
        }
        return Fix.shared(subject + " is not a job, "
                + (isWarning ? writers.on(member, first.reach(), tables(first)) : declare(route, chain)));
    }

    /** A framework may call an annotated method for its neighbour, as it calls a fallback. */
    private boolean servesFencedJob(Member member) {
        return Member.of(member.in()).stream().anyMatch(each -> CallContexts.areFenced(contexts.of(each)));
    }
}
