package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Optional;

/** Finds the {@code @FencedJob} methods. */
public record FencedJobMethods(CallGraph graph) {

    /** Returns the annotation of a method, or of one that it overrides. */
    public Optional<Annotation> annotation(Member member) {
        return own(member)
                .or(() -> graph.overridden(member)
                        .flatMap(each -> own(each).stream())
                        .findFirst());
    }

    /** Whether the method runs in a fenced transaction of its own when it is called through a proxy. */
    public boolean isJob(Member member) {
        return annotation(member).isPresent() && canBeProxied(member);
    }

    /**
     * A final implementation can still have the proxy of its interface. Without one, the application does not start.
     */
    public boolean canBeProxied(Member member) {
        return !isLifecycleCallback(member)
                && !isOfMigration(member)
                && !SpringPresence.of(graph).isAbsent(member)
                && (!member.method().isFinal()
                        || Trees.hasAnnotation(member.method().annotations(), "Override")
                        || graph.overridden(member).findAny().isPresent());
    }

    /** Whether a job begins no transaction of its own, because it has {@code transactions = EACH}. */
    public boolean keepsTransactions(Member member) {
        return annotation(member)
                .filter(job -> Attribute.constants(job, "transactions").contains("EACH"))
                .isPresent();
    }

    /** Whether Spring calls the method on the bean itself, when it creates or destroys the bean. */
    public boolean isLifecycleCallback(Member member) {
        return graph.methodAnnotations(member).anyMatch(ThreadTransactions::isLifecycleCallback);
    }

    /** Whether the member is in a Java migration, which its tool creates and gives a connection of its own. */
    public boolean isOfMigration(Member member) {
        return graph.module()
                .hasSupertype(
                        member.className(),
                        type -> LibraryTypes.isMigration(type)
                                && graph.module().type(type).isEmpty());
    }

    private Optional<Annotation> own(Member member) {
        return member.method().annotations().isEmpty()
                ? Optional.empty()
                : graph.module().names(member.in().file()).ours(member.method().annotations(), "FencedJob");
    }
}
