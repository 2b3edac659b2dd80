package dev.fencing.code.checks.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.commit.spring.SpringModel;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.HandOffs;
import dev.fencing.code.paths.PathStep;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Expression;
import dev.fencing.rule.Rule;
/** Warns of an aspect that takes a job's write off its thread, as with {@code pool.submit(() -> call.proceed())}. Its pointcut is only a guess. */
public record ThreadAdviceCheck(CallGraph graph, Contexts contexts, Paths paths) {

    public void check(Member advice, FileFindings findings) {
        if (!SpringModel.isAdvice(advice)) {
            return;
        }
        for (Expression.Call call : graph.body(advice).syntax().calls()) {
            if (call.name().equals("proceed") && new HandOffs(graph).isCertain(advice, call)) {
                paths.allSteps().filter(step -> needsThread(step) && SpringModel.mayAdvise(graph, advice, step.member())).findFirst().ifPresent(step -> findings.add(
                        advice, Rule.UnknownEntryPoint, call.span(), step.reach().table().name(),
                        "This advice may run " + PathMessages.name(step.member()) + " on another thread, where no job fences its write of " + step.table() + ".",
                        "Exclude that method from the pointcut, so that it writes on the job's thread."));
            }
        }
    }

    /** Advice around a job itself runs before the lease is taken. */
    private boolean needsThread(PathStep step) {
        return step.start().isEmpty() && step.reach().reliesOnLease() && !EntryPoints.of(graph).isJob(step.member())
                && contexts.of(step.member()).stream().anyMatch(Contexts.Context::isFenced);
    }
}
