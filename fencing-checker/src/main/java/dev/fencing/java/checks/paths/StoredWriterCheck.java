package dev.fencing.java.checks.paths;

import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Expression;
import java.util.function.Predicate;

/**
 * Warns of a non-job writer in a callback that is stored, such as a lambda that is a bean. Its path begins at the code
 * that stores it, so a job that runs it later would not be seen.
 */
record StoredWriterCheck(CallGraph graph, Paths paths) {

    void check(Member member, FileFindings findings) {
        for (PathStep step : paths.steps(member)) {
            Reach reach = step.reach();
            boolean isAccepted = reach.isCovered()
                    && reach.table().hasEpochColumn()
                    && paths.start(step).stream()
                            .allMatch(start -> PathVerdict.of(reach, start) == PathVerdict.ACCEPTED);
            if (isAccepted
                    && (isStored(graph.body(member), step.at())
                            || (isFunction(member) && paths.start(step).isPresent()))) {
                String message = "This callback writes " + step.table()
                        + " through a @NonJobWriter, and it is not known whether a job runs it.";
                String fix =
                        "Move the code into an ordinary method of a named class, and call that directly or through an interface of your own.";
                findings.add(
                        member,
                        Rule.UnknownEntryPoint,
                        step.at().span(),
                        reach.table().name(),
                        message,
                        fix);
            }
        }
    }

    /** An object such as a {@code Runnable} can be stored like a lambda. */
    private boolean isFunction(Member member) {
        Predicate<String> isCallback = type -> !graph.isApplication(type) && BackgroundWork.isCallback(type);
        return PlainCalls.runsFunction(member.method().name())
                && graph.module().hasSupertype(member.className(), isCallback);
    }

    private boolean isStored(TypedBody body, Expression code) {
        HandOffs handOffs = new HandOffs(graph);
        if (!Placements.of(graph).of(body.member(), code).contains(Placements.Placement.ELSEWHERE)
                || handOffs.isCertain(body.member(), code)
                || body.syntax().enclosingClosure(code).isEmpty()) {
            return false;
        }
        // A container or the application's own code may keep the callback. Any other library runs it itself.
        return handOffs.around(body.member(), code)
                .map(call -> Containers.takesElement(call.name()) || graph.isApplication(body.owner(call)))
                .orElse(true);
    }
}
