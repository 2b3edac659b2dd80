package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.libraries.TransactionSettings;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the elements of one {@code @Transactional}, whether it is Spring's or Jakarta's. {@link DeclaredTransactions}
 * finds the one that applies to a method.
 *
 * <p>An element may be unreadable, as in {@code readOnly = Settings.REPLICA}. A proof must then assume the worst, and a
 * warning must not. So each method says whether it answers what is certain or what is possible.
 */
public record TransactionalAnnotation(Annotation annotation) {

    /** Returns nothing for an annotation of another type. */
    public static Optional<TransactionalAnnotation> of(Annotation annotation) {
        return annotation.is(TransactionApis.ANNOTATION)
                ? Optional.of(new TransactionalAnnotation(annotation))
                : Optional.empty();
    }

    /** Returns the propagation, which is {@link Propagation#UNKNOWN} if it cannot be read. */
    public Propagation propagation() {
        return propagationInValue()
                .or(() -> constants("propagation").map(Propagation::named).findFirst())
                .orElse(Propagation.REQUIRED);
    }

    /** Whether it names one of some propagations, in any element. */
    public boolean names(Propagation... propagations) {
        return Stream.of(propagations).map(Propagation::name).anyMatch(this::hasConstant);
    }

    /**
     * Whether it names no propagation under which the method can run without a transaction. One that cannot be read
     * passes.
     */
    public boolean opens() {
        return !names(Propagation.SUPPORTS, Propagation.NOT_SUPPORTED, Propagation.NEVER);
    }

    /** Whether it certainly suspends the caller's transaction. */
    public boolean suspendsCaller() {
        return names(Propagation.REQUIRES_NEW, Propagation.NOT_SUPPORTED);
    }

    /** Whether the method certainly does not run in its caller's transaction. */
    boolean excludesCaller() {
        return suspendsCaller() || names(Propagation.NEVER);
    }

    /**
     * Whether the method may run outside its caller's transaction. A savepoint counts, and so does any named manager.
     */
    public boolean mayLeaveCaller() {
        return !propagationAndManager().map(Propagation::named).allMatch(Propagation::joins);
    }

    /** Whether the method certainly joins its caller's transaction, and otherwise commits a writable one of its own. */
    boolean joinsOrCommits() {
        return !mayBeReadOnly() && propagationAndManager().allMatch(TransactionSettings::joins);
    }

    /** Whether the transaction is certainly read-only. */
    public boolean isReadOnly() {
        return constants("readOnly").anyMatch("true"::equals);
    }

    public boolean mayBeReadOnly() {
        return annotation
                .value("readOnly")
                .filter(each -> !Trees.isLiteral(each, "false"))
                .isPresent();
    }

    /** Whether the transaction is certainly serializable. */
    public boolean isSerializable() {
        return hasConstant(EntityLocking.SERIALIZABLE);
    }

    /**
     * Returns the name of the transaction manager, or nothing if it cannot be read. The default manager has the name
     * "".
     */
    public Optional<String> manager(ProgramIndex module, Known in) {
        if (propagationInValue().isPresent()) {
            return Optional.of("");
        }
        List<List<String>> managers = Stream.of("value", "transactionManager")
                .filter(element -> annotation.value(element).isPresent())
                .map(element -> module.strings(annotation, element, in))
                .toList();
        return managers.contains(List.of())
                ? Optional.empty()
                : Optional.of(managers.stream().map(names -> names.get(0)).collect(Collectors.joining()));
    }

    /** Returns the classes of the exceptions that it lists as rolling back. */
    public Stream<String> rollbackFor(ProgramIndex module, Known in) {
        return constants("rollbackFor", "rollbackOn").map(type -> module.qualified(type, in));
    }

    /** Returns the patterns in {@code rollbackForClassName}. */
    public List<String> rollbackForNames(ProgramIndex module, Known in) {
        return module.strings(annotation, "rollbackForClassName", in).stream()
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the classes of the exceptions that it may list as committing. A part of a name may match any class. */
    public List<String> mayCommitFor(ProgramIndex module, Known in) {
        return Stream.concat(
                        constants("noRollbackFor", "dontRollbackOn").map(type -> module.qualified(type, in)),
                        annotation.value("noRollbackForClassName").map(any -> Exceptions.THROWABLE).stream())
                .toList();
    }

    /** The value is the propagation in Jakarta's annotation, and the manager in Spring's. */
    private Optional<Propagation> propagationInValue() {
        return constants("value")
                .map(Propagation::named)
                .filter(each -> each != Propagation.UNKNOWN)
                .findFirst();
    }

    private Stream<String> propagationAndManager() {
        return constants("value", "propagation", "transactionManager");
    }

    private boolean hasConstant(String constant) {
        return Attribute.constants(annotation).contains(constant);
    }

    private Stream<String> constants(String... elements) {
        return Stream.of(elements).flatMap(element -> Attribute.constants(annotation, element).stream());
    }
}
