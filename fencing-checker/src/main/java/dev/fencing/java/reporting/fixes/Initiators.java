package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.sql.tables.TableName;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out who runs a method, so that a fix can fit its callers. No verdict depends on the answer. */
public final class Initiators {

    /** Starts the fix for code that only requests run. */
    public static final String ONLY_REQUESTS = "Only web requests reach this code, and they have no claim. ";

    /** Where a chain of callers begins. */
    public enum Kind {
        /** Code that holds a claim. */
        WORKER,
        REQUEST,
        /** Any other job, or a method without a known caller. */
        OTHER
    }

    private final CallGraph graph;
    private final Map<Member, Set<Kind>> known = new HashMap<>();

    private Initiators(CallGraph graph) {
        this.graph = graph;
    }

    public static Initiators of(CallGraph graph) {
        return graph.module().shared(Initiators.class, "", () -> new Initiators(graph));
    }

    public Set<Kind> of(Member member) {
        return known.computeIfAbsent(member, this::find);
    }

    public boolean areOnly(Kind kind, Member member) {
        return of(member).equals(Set.of(kind));
    }

    /** Whether every chain of callers leads to a request, or to a non-job writer of the table. */
    boolean areRequestsOrWriters(Member start, TableName table) {
        MemberRoles roles = new MemberRoles(graph.module());
        Worklist<Member> pending = Worklist.of(List.of(start));
        for (Member member : pending) {
            if (roles.nonJobTables(member).keySet().stream().anyMatch(table::matches)
                    || areOnly(Kind.REQUEST, member)) {
                continue;
            }
            List<CallGraph.Site> callers = callers(member);
            if (roles.isJob(member)
                    || callers.isEmpty()
                    || callers.stream()
                            .anyMatch(site ->
                                    JobCode.covers(graph, site.caller(), site.call()) || isTask(member, site))) {
                return false;
            }
            callers.forEach(site -> pending.add(site.caller()));
        }
        return true;
    }

    /** A request that starts a job is not what runs the job's code, so the search ends at job code. */
    private Set<Kind> find(Member start) {
        JobCode jobs = JobCode.of(graph.module());
        Set<Kind> found = EnumSet.noneOf(Kind.class);
        Worklist<Member> pending = Worklist.of(List.of(start));
        for (Member member : pending) {
            // A mapper's @Delete has the name of a handler's annotation, but its method has no body.
            boolean isHandler =
                    member.hasBody() && graph.methodAnnotations(member).anyMatch(RequestHandlers::isHandler);
            if (jobs.of(member).isPresent()) {
                found.add(jobs.hasClaim(member) ? Kind.WORKER : Kind.OTHER);
                continue;
            } else if (isHandler || callers(member).isEmpty()) {
                found.add(isHandler ? Kind.REQUEST : Kind.OTHER);
            }
            for (CallGraph.Site site : callers(member)) {
                if (JobCode.covers(graph, site.caller(), site.call())) {
                    found.add(jobs.holdsClaimAt(site.caller(), site.call()) ? Kind.WORKER : Kind.OTHER);
                } else if (isTask(member, site)) {
                    found.add(Kind.OTHER);
                } else {
                    pending.add(site.caller());
                }
            }
        }
        return found;
    }

    /** A task can outlast its request, and so can be stale. */
    private boolean isTask(Member callee, CallGraph.Site site) {
        return new PathMessages(graph).isAsynchronous(callee)
                || new HandOffs(graph).isCertain(site.caller(), site.call());
    }

    /** Whoever publishes an event runs its listeners. */
    private List<CallGraph.Site> callers(Member member) {
        return FrameworkCalls.of(graph).isListener(member)
                ? Links.of(graph).to(member).stream()
                        .map(link -> new CallGraph.Site(link.caller(), link.call()))
                        .toList()
                : graph.callers(member);
    }
}
