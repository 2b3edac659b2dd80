package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the jobs that were found to run without their lease. Paths end at a {@code @FencedJob}, so its writes are
 * first listed as fenced, and can be corrected only when all files have been checked.
 */
public final class BypassedJobs {

    /** The place and the rule of the finding that says so. */
    private record Cause(String path, int start, Rule rule) {}

    private final CallGraph graph;
    private final Map<Member, Cause> causes = new LinkedHashMap<>();

    private BypassedJobs(ProgramIndex module) {
        this.graph = CallGraph.of(module);
    }

    public static BypassedJobs of(ProgramIndex module) {
        return module.shared(BypassedJobs.class, BypassedJobs::new);
    }

    void add(Member job, Member reportedIn, Span at, Rule rule) {
        Cause cause = new Cause(reportedIn.in().file().path(), at.start(), rule);
        causes.merge(job, cause, (one, other) -> one.rule() == Rule.UnfencedWrite ? one : other);
    }

    /** Lists the writes of those jobs where they are reported, like those of any other rejected path. */
    public List<WriteSite> correct(List<WriteSite> sites) {
        Map<Member, Cause> below = new LinkedHashMap<>();
        causes.forEach((job, cause) -> inLeaseOf(job).forEach(each -> below.putIfAbsent(each, cause)));
        return sites.stream()
                .map(site -> site.cover() != WriteSite.Cover.JOB
                        ? site
                        : below.entrySet().stream()
                                .filter(each -> contains(each.getKey(), site))
                                .findFirst()
                                .map(each -> rejected(site, each.getValue()))
                                .orElse(site))
                .toList();
    }

    private Set<Member> inLeaseOf(Member job) {
        return Worklist.closure(
                List.of(job),
                member -> Links.of(graph).from(member).stream()
                        .map(Links.Link::callee)
                        .filter(each -> !EntryPoints.of(graph).isJob(each)));
    }

    private static boolean contains(Member member, WriteSite site) {
        return member.in().file().path().equals(site.path())
                && member.method().span().contains(new Span(site.start(), site.start()));
    }

    private static WriteSite rejected(WriteSite site, Cause cause) {
        return new WriteSite(
                site.table(),
                site.kind(),
                cause.path(),
                cause.start(),
                WriteSite.Status.VIOLATING,
                cause.rule().id());
    }
}
