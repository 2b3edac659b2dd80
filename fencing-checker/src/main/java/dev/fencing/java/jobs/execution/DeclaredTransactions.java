package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what the proxy of a bean does with transactions when a method is called through it. */
public record DeclaredTransactions(CallGraph graph) {

    /** Returns the nearest {@code @Transactional}. As in Spring, those on methods come before those on classes. */
    public Optional<TransactionalAnnotation> of(Member member) {
        if (member.method().isFinal() || member.isConstructor()) {
            return Optional.empty();
        }
        return written(member);
    }

    /** The same, even if no proxy can override the method. */
    public Optional<TransactionalAnnotation> written(Member member) {
        Stream<Annotation> onClasses = graph.applicationTypes(member.className())
                .flatMap(in -> graph.withMetaAnnotations(in, in.type().annotations()));
        return Stream.concat(graph.inheritedAnnotations(member), onClasses)
                .flatMap(each -> TransactionalAnnotation.of(each).stream())
                .findFirst();
    }

    /** Whether the proxy opens a transaction for a caller that has none. */
    public boolean opens(Member member) {
        return of(member).filter(TransactionalAnnotation::opens).isPresent();
    }

    /** Returns the nearest one if it opens a transaction that is not known to be read-only. */
    public Optional<TransactionalAnnotation> writable(Member member) {
        return of(member).filter(each -> each.opens() && !each.isReadOnly());
    }

    /** Whether the nearest one is on the method, or on one that it overrides, rather than on a class. */
    boolean isOnMethod(Member member) {
        return graph.inheritedAnnotations(member).anyMatch(each -> each.is(TransactionApis.ANNOTATION));
    }
}
