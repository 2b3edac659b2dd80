package dev.fencing.java.jobs.paths;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which calls into compiled code to follow, because that may mean reading all of the application. If every
 * table has an epoch column, only annotated methods and the callees of job code can give a finding.
 */
final class CompiledCallees {

    private final CallGraph graph;
    private final MemberRoles roles;
    private final Predicate<Member> mayReach;
    private final boolean followsAll;
    private @Nullable Set<Member> belowJobCode;

    /** {@code mayReach} is whether a write may be reached from a member. */
    CompiledCallees(OrmAnalysis orm, Predicate<Member> mayReach) {
        this.mayReach = mayReach;
        this.graph = orm.graph();
        this.roles = new MemberRoles(graph.module());
        this.followsAll = orm.hasTransactionFence();
    }

    boolean follows(Link link) {
        Member callee = link.callee();
        if (followsAll
                || !callee.isCompiled()
                || link.caller().isCompiled()
                || roles.fencedWrite(callee).isPresent()
                || !roles.nonJobTables(callee).isEmpty()) {
            return true;
        }
        if (belowJobCode == null) {
            belowJobCode = findBelowJobCode();
        }
        return belowJobCode.contains(callee);
    }

    /** Returns the members that job code reaches, up to the first compiled one on each path. */
    private Set<Member> findBelowJobCode() {
        Links links = Links.of(graph);
        JobCode code = JobCode.of(graph.module());
        List<Member> called = graph.members()
                .filter(mayReach)
                .flatMap(member -> links.from(member).stream())
                .filter(link -> code.of(link.caller()).isPresent()
                        || code.at(graph.body(link.caller()), link.call()).isPresent())
                .map(Link::callee)
                .filter(mayReach)
                .toList();
        return Worklist.closure(
                called,
                next -> next.isCompiled()
                        ? Stream.empty()
                        : links.from(next).stream().map(Link::callee).filter(mayReach));
    }
}
