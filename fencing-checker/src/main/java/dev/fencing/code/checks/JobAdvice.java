package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Parameter;
import java.util.Optional;

/** Writes the {@code @FencedJob} that a fix suggests, so that following the fix skips no call with work of its own. */
record JobAdvice(CallGraph graph) {

    /** Returns the annotation for the method itself. */
    String annotation(Member member) {
        return nameSuffix(member)
                .map(suffix -> annotation(lease(member) + suffix, "WAIT"))
                // A skipped run has no result to return.
                .orElseGet(() -> annotation(lease(member), member.method().isVoid() ? "" : "THROW"));
    }

    /** Returns the annotation for a listener, which must wait, because a skipped call acknowledges its message. */
    String forListener(Member member) {
        return annotation(lease(member), "WAIT");
    }

    /** Returns the annotation for a method that the user has yet to write, and that does all of the member's work. */
    String forLauncher(Member member) {
        return annotation(lease(member), "");
    }

    /** Returns the fix for a loop or a callback, which cannot have the annotation itself. */
    String moveOneUnit(Member member) {
        String move = "Move one unit of the work to a method of another bean with ";
        return graph.body(member).syntax().calls().stream().anyMatch(call -> BackgroundWork.takesItem(call.name()))
                ? move + annotation(lease(member) + "-#{#item.id}", "WAIT")
                        + ", where item is its parameter. With a constant name, calls for other items could be skipped."
                : move + forLauncher(member)
                        + ". If each call has an item of its own, end the name with its id, such as -#{#item.id}.";
    }

    /** Returns the end of a name that tells the method's calls apart, if it has a parameter that carries data. */
    Optional<String> nameSuffix(Member member) {
        return member.method().parameters().stream()
                .filter(parameter -> isData(parameter, member))
                .findFirst()
                .map(parameter -> "-#{#" + parameter.name() + (hasId(parameter, member) ? ".id" : "") + "}");
    }

    private boolean isData(Parameter parameter, Member member) {
        String type = graph.module().qualified(parameter.type(), member.in());
        boolean isCommandLine = member.method().name().equals("run")
                && (parameter.many() || type.endsWith("[]"))
                && Names.simple(type).startsWith("String");
        return !isCommandLine && !BackgroundWork.describesRun(type);
    }

    private boolean hasId(Parameter parameter, Member member) {
        ProgramIndex module = graph.module();
        String type = module.qualified(parameter.type(), member.in());
        return module.fieldSignature(type, "id").isPresent()
                || !graph.declared(type, "getId").isEmpty()
                || !graph.declared(type, "id").isEmpty();
    }

    private static String lease(Member member) {
        return Names.snakeCase(PathMessages.name(member).replace(".", "_")).replace('_', '-');
    }

    private static String annotation(String name, String ifTaken) {
        return "@FencedJob(value = \"" + name + "\", transactions = FencedJob.Transactions.EACH"
                + (ifTaken.isEmpty() ? "" : ", ifTaken = FencedJob.IfTaken." + ifTaken) + ")";
    }
}
