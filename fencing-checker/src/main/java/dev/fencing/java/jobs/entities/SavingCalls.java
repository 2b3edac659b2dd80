package dev.fencing.java.jobs.entities;

import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.stream.Stream;

/** Finds the calls of a library's methods that save or delete entities, and the members that may have one. */
public final class SavingCalls {
    private SavingCalls() {}

    public static Stream<Member> in(CallGraph graph) {
        return Stream.concat(graph.calling(SavingCalls::maySave), inCompiledCode(graph));
    }

    public static Stream<Member> inCompiledCode(CallGraph graph) {
        ProgramIndex module = graph.module();
        return graph.compiled()
                .calling(
                        SavingCalls::maySave,
                        (owner, name) -> !owner.startsWith("java.")
                                && (new Repositories(module).isWriter(owner)
                                        || module.withSupertypes(owner).stream()
                                                .anyMatch(type -> saves(Libraries.ALL.operations(type, name)))));
    }

    private static boolean maySave(String method) {
        return saves(Libraries.ALL.sinksNamed(method));
    }

    /** Whether a call is one of a library's methods that save or delete entities. */
    public static boolean saves(TypedBody body, Expression.Call call) {
        return body.targets(call).stream().allMatch(Member::isCompiled) && saves(body.operations(call));
    }

    private static boolean saves(List<Operation> operations) {
        return operations.stream()
                .anyMatch(each -> each instanceof Operation.WritesOwn || each instanceof Operation.WritesEntity);
    }
}
