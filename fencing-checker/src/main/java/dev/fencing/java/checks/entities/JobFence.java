package dev.fencing.java.checks.entities;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.CallContexts;
import dev.fencing.java.jobs.execution.FrameworkJobs;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.JobConnections;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a statement or call is fenced by the job that runs it, and so needs no epoch of its own. */
public record JobFence(OrmAnalysis orm, FileWrites writes) {

    private static final Pattern ROW_WRITE = Pattern.compile("(?i)\\s*+(?:INSERT|UPDATE|DELETE|MERGE)\\s[^;]*+");

    /** Whether SQL runs only in fenced jobs, which makes an insert into a table with an epoch column safe. */
    public boolean isInJob(SqlUse use) {
        return orm.isNeeded() && runsOnlyInJobs(use);
    }

    /** The same, even if nothing else in the program needs the callers of its writes. */
    public boolean runsOnlyInJobs(SqlUse use) {
        return use.isRun() && orm.hasEpochFence() && isOnJobConnection(use);
    }

    /** Whether a timer, a listener or a similar job runs SQL without any lease or claim. */
    public boolean runsWithoutLease(SqlUse use) {
        // The search for callers can visit most of a large library, which has no job.
        if (!orm.hasTransactionFence()
                && !FrameworkJobs.in(orm.graph().module()).exist()) {
            return false;
        }
        return writes.at(use.at()).stream()
                .flatMap(at -> orm.scopes().at(at.member(), at.at()).stream())
                .map(CallContexts.Context::start)
                .anyMatch(start -> start.isBackground() && !start.hasClaim() && start != Start.SHUTDOWN);
    }

    /** Whether a job fences a statement whichever table it writes, so that a computed name does not matter. */
    public boolean isFencedForAnyTable(SqlUse use, String sql) {
        return use.isRun()
                && orm.declarations().claims().isEmpty()
                && orm.declarations().fenced().stream()
                        .allMatch(table ->
                                !table.hasEpochColumn() && table.repository().isEmpty())
                && ROW_WRITE.matcher(sql).matches()
                && isOnJobConnection(use);
    }

    /** Whether a callee has no epoch to compare, so that its result says nothing about the claim. */
    public boolean reliesOnJob(Span call) {
        return orm.isNeeded()
                && writes.at(call).stream()
                        .flatMap(at -> at.at() instanceof Expression.Call each
                                ? orm.graph().body(at.member()).targets(each).stream()
                                : Stream.empty())
                        .anyMatch(callee -> !new MemberRoles(orm.graph().module()).takesEpoch(callee)
                                && (!orm.changes().in(callee).isEmpty() || writesWithoutEpoch(callee)));
    }

    private boolean isOnJobConnection(SqlUse use) {
        return writes.at(use.at())
                .filter(at -> new JobConnections(orm.graph(), orm.scopes()).cover(at.member(), at.at()))
                .isPresent();
    }

    private boolean writesWithoutEpoch(Member callee) {
        TypedBody body = orm.graph().body(callee);
        return body.syntax().calls().stream().anyMatch(each -> SavingCalls.saves(body, each))
                || (orm.hasTransactionFence()
                        && !JobCode.of(orm.graph().module()).hasClaim(callee));
    }
}
