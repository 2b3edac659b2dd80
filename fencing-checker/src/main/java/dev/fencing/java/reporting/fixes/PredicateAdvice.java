package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Usages;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.fix.RepeatedWrites;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says what a fix for the epoch predicate does to a healthy job. "Stop after 0 rows" also stops a delete that rightly
 * finds nothing, and a strict comparison refuses a job's second write of a row. The code does not always show either.
 */
public record PredicateAdvice(CallGraph graph, Declarations declarations) {

    private static final Set<Rule> OF_COUNTS =
            Set.of(Rule.FencedResultIgnored, Rule.FencedOutSwallowed, Rule.WorkAfterRejection);

    private static final String SECOND_WRITE =
            "A job that writes a row twice needs <= and comparison = EpochComparison.REENTRANT instead.";

    public Finding apply(Finding finding, Member member) {
        if (!OF_COUNTS.contains(finding.rule())) {
            return ofStatement(finding, member);
        }
        boolean isOfPredicate = declarations.claims().isEmpty()
                && declarations.fenced().stream().anyMatch(FencedTable::hasEpochColumn);
        return isOfPredicate
                ? finding.advising(finding.fix().text()
                        + " If 0 rows can be right, as for a delete, the table needs Fence.TRANSACTION instead.")
                : finding;
    }

    private Finding ofStatement(Finding finding, Member member) {
        boolean addsPredicate = finding.rule() == Rule.MissingEpochPredicate
                || finding.rule() == Rule.EpochNotAdvanced
                || (finding.rule() == Rule.UnfencedWrite
                        && finding.evidence().paths().isEmpty()
                        && finding.fix().parts().size() > 1);
        boolean isStrict = finding.table()
                .map(Names::table)
                .flatMap(declarations::fenced)
                .filter(RepeatedWrites::areRefusedBy)
                .isPresent();
        boolean saysSo = finding.fix().partFor(Fix.Caller.REPEATING_JOB).isPresent();
        return addsPredicate && isStrict && !saysSo && isOfJob(member)
                ? finding.advising(finding.fix().and(Fix.Caller.REPEATING_JOB, SECOND_WRITE))
                : finding;
    }

    /** Whether a job is known to run the statement, beyond the {@code @FencedWrite} method that holds it. */
    private boolean isOfJob(Member member) {
        Stream<Member> writers = member.field()
                .map(constant -> new Usages(graph.module())
                        .accesses(new ProgramIndex.KnownField(member.in(), constant))
                        .map(use -> use.member()))
                .orElseGet(() -> Stream.of(member));
        MemberRoles roles = new MemberRoles(graph.module());
        return Links.of(graph).above(writers).stream()
                .anyMatch(each -> roles.isJob(each) && roles.fencedWrite(each).isEmpty());
    }
}
