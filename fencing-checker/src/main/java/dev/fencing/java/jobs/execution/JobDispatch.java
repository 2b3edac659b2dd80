package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;

/**
 * Recognises the call by which one scheduled method runs any of the application's jobs, as in
 * {@code handlers.get(name).execute()}. This decides only which method is named as the job, and never whether a write
 * is reported.
 */
public record JobDispatch(CallGraph graph) {

    /** Whether a call on the way from a job's entry point runs another method that is a job of its own. */
    public boolean runsJob(Member entry, Member caller, Expression at, Member callee) {
        if (!(at instanceof Expression.Call call) || !callee.hasSourceBody() || isQuestion(callee)) {
            return false;
        }
        TypedBody body = graph.body(caller);
        Expression receiver = body.receiver(call);
        String type = body.owner(call);
        if (type.equals(callee.className())
                || !graph.isApplication(type)
                || graph.overridden(callee).noneMatch(each -> !each.hasBody())) {
            return false;
        }
        boolean isInEntry = caller.className().equals(entry.className());
        if (Trees.isItself(receiver)) {
            return isInEntry;
        }
        // An injected field is a collaborator, whatever its name.
        return body.field(receiver).isEmpty()
                && (BackgroundWork.isHandlerMethod(Names.simple(type), call.name())
                        || (isInEntry
                                && Components.of(graph).contains(callee.className())
                                && !passesWhatItHasRead(body, call)
                                && body.targetsWithBody(call).size() > 1));
    }

    /** A lease around a strategy would leave the read of its arguments outside, so the caller is the job. */
    private static boolean passesWhatItHasRead(TypedBody body, Expression.Call call) {
        return call.arguments().stream()
                .flatMap(body.syntax()::ingredients)
                .anyMatch(each -> each instanceof Expression.Call
                        && body.field(body.receiver(each)).isPresent()
                        && !body.type(body.receiver(each)).isContainer());
    }

    /** A dispatcher also asks each handler for its name, or whether it applies. */
    private static boolean isQuestion(Member callee) {
        return !callee.method().isVoid()
                && !BackgroundWork.runsWork(callee.method().name());
    }
}
