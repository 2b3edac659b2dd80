package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.TransactionSettings;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.tree.Annotation;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what the proxy of a bean does with transactions when a method is called through it. */
public record DeclaredTransactions(CallGraph graph) {

    /** A {@code @Transactional} annotation that applies to a method. */
    public record Declared(Annotation annotation, boolean isOnClass) {

        /** Whether the method always runs in a transaction. */
        public boolean opens() {
            return Attribute.constants(annotation).stream().allMatch(Transactions::isRequiredBy);
        }

        public boolean isReadOnly() {
            return Attribute.constants(annotation, "readOnly").contains("true");
        }

        /** Whether an element has this enum constant, such as a propagation or an isolation level. */
        public boolean has(String constant) {
            return Attribute.constants(annotation).contains(constant);
        }

        /** Whether the method joins its caller's transaction, and otherwise commits a writable one of its own. */
        boolean joinsOrCommits() {
            return annotation.values().keySet().stream()
                    .noneMatch(element ->
                            TransactionSettings.separates(element, Attribute.constants(annotation, element)));
        }
    }

    /** Returns the nearest {@code @Transactional}. As in Spring, those on methods come before those on classes. */
    public Optional<Declared> of(Member member) {
        if (member.method().isFinal() || member.isConstructor()) {
            return Optional.empty();
        }
        return written(member);
    }

    /** The same, even if no proxy can override the method. */
    public Optional<Declared> written(Member member) {
        Stream<Declared> methods = graph.inheritedAnnotations(member).map(each -> new Declared(each, false));
        Stream<Declared> classes = graph.applicationTypes(member.className())
                .flatMap(in -> graph.withMetaAnnotations(in, in.type().annotations()))
                .map(each -> new Declared(each, true));
        return Stream.concat(methods, classes)
                .filter(each -> each.annotation().is(Transactions.ANNOTATION))
                .findFirst();
    }

    /** Whether the proxy runs the method on another thread. */
    boolean isAsynchronous(Member member) {
        return Names.hasAnnotation(graph.annotations(member), BackgroundWork::isAsynchronous);
    }
}
