package dev.fencing.java.jobs.spring;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.Pointcuts;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the {@link ProxyAdvice} of one method, from its annotations and the application's aspects.
 *
 * <pre><code>
 * &#64;Transactional &#64;Retryable
 * public void bill(Job job) { … }   // has a transaction, and may be repeated around it
 * </code></pre>
 *
 * <p>A transaction helps a proof, so it counts only if the container is known to begin it. Other advice can only harm
 * one, so it counts wherever it may apply. That includes every library's annotation on the method which is not known to
 * be passive.
 */
final class ProxyReader {

    private record Boundary(Optional<TransactionRules> rules, Optional<ProxyDoubt> doubt) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Member method;

    /** The types of the annotations on the method, and on those that it overrides. */
    private final List<String> onMethod;

    /** The classes whose advice may apply to the method. */
    private final List<String> classes;

    /** The types of the annotations on the method and on those classes, nearest first. */
    private final List<String> annotations;

    ProxyReader(CallGraph graph, Member method) {
        this.graph = graph;
        this.module = graph.module();
        this.method = method;
        this.onMethod = graph.withOverridden(method)
                .flatMap(each -> typesOf(each.in(), each.method().annotations()))
                .toList();
        // Advice on a class applies to the methods of its subclasses, and to those that it inherits.
        this.classes = graph.withSubtypes(method.className())
                .flatMap(each -> module.withSupertypes(each).stream())
                .distinct()
                .toList();
        Stream<String> onClasses = classes.stream()
                .filter(graph::isApplication)
                .flatMap(each -> module.signature(each).stream())
                .flatMap(in -> typesOf(in, in.type().annotations()));
        this.annotations = Stream.concat(onMethod.stream(), onClasses).toList();
    }

    ProxyAdvice read(Aspects aspects) {
        boolean mayBeBean = Components.of(graph).contains(method.className())
                || !aspects.exist()
                || !ProxyTracer.of(graph).isCreatedByHand(method.className());
        List<Aspects.Advice> advice =
                mayBeBean ? aspects.around(method, classes, simpleNames().toList()) : List.of();
        boolean isInterceptedInside = !advice.isEmpty() || (aspects.exist() && hasOwnAnnotation());
        Boundary boundary = boundary();
        boolean isJdbiTransaction = isJdbiTransaction();
        boolean isAsynchronous = leavesThread() || advice.stream().anyMatch(Aspects.Advice::detaches);
        boolean isInterceptedOutside = isInterceptedInside || mayBeInterceptedByLibrary();
        Optional<ProxyDoubt> doubt =
                boundary.doubt().or(() -> advice.stream().findFirst().map(each -> new ProxyDoubt.Advised(each.in())));
        return new ProxyAdvice(
                boundary.rules(), isJdbiTransaction, isAsynchronous, isInterceptedOutside, isInterceptedInside, doubt);
    }

    boolean mayHave(Member advice) {
        Pointcuts pointcuts = new Pointcuts(
                new PointcutTargets(graph).of(method, classes, simpleNames().toList()));
        return Aspects.of(graph).maySelect(advice, pointcuts);
    }

    private Boundary boundary() {
        Optional<TransactionRules> rules = isComposed()
                ? unreliable(Propagation.UNKNOWN)
                : new DeclaredTransactions(graph).written(method).map(each -> TransactionRules.of(graph, method, each));
        if (rules.isEmpty()) {
            return new Boundary(rules, Optional.empty());
        }
        // Spring ends the transaction when the function first suspends, and the rest may run on any thread.
        if (method.method().parameters().stream().anyMatch(each -> KotlinLibrary.isContinuation(each.type()))) {
            return new Boundary(unreliable(Propagation.UNKNOWN), Optional.of(new ProxyDoubt.Suspending()));
        }
        List<String> declared = annotations.stream()
                .filter(each -> Names.simple(each).equals(TransactionApis.ANNOTATION))
                .toList();
        if (!declared.isEmpty() && (!isRead(declared.get(0)) || isLostByInheritance(declared.get(0)))) {
            // If Spring ignores the nearest annotation, it may use any of the others.
            Propagation left =
                    declared.size() == 1 ? rules.get().propagation().withoutOwnTransaction() : Propagation.UNKNOWN;
            return new Boundary(unreliable(left), Optional.of(new ProxyDoubt.IgnoredAnnotation()));
        }
        return new Boundary(rules, Optional.empty());
    }

    private Optional<TransactionRules> unreliable(Propagation propagation) {
        return Optional.of(TransactionRules.unreliable(module, propagation));
    }

    /** An annotation of the application asks an aspect for something, which may be another pool or transaction. */
    private boolean hasOwnAnnotation() {
        return annotations.stream().anyMatch(type -> graph.isApplication(type) && !SpringTransactions.isPassive(type));
    }

    private boolean mayBeInterceptedByLibrary() {
        if (simpleNames().anyMatch(SpringTransactions::intercepts)) {
            return true;
        }
        // On a method without a body, an unknown annotation usually declares its statement.
        return method.hasBody()
                && onMethod.stream()
                        .anyMatch(type -> !graph.isApplication(type) && !SpringTransactions.isPassive(type));
    }

    /** Jdbi reads its annotation only on the objects that it generates, so no class may implement the interface. */
    private boolean isJdbiTransaction() {
        return method.hasBody()
                && onMethod.stream().anyMatch(SpringTransactions::isJdbiTransaction)
                && graph.subtypes(method.className())
                        .flatMap(type -> module.type(type).stream())
                        .allMatch(Known::isInterface);
    }

    private boolean leavesThread() {
        Placements placements = Placements.of(graph);
        return placements.of(method).stream().anyMatch(place -> placements.leavesThread(method, place))
                || simpleNames().anyMatch(BackgroundWork::isAsynchronous);
    }

    private Stream<String> simpleNames() {
        return annotations.stream().map(Names::simple);
    }

    /** Returns the types of some annotations, and of all that the application has composed them of. */
    private Stream<String> typesOf(Known in, List<Annotation> annotations) {
        Set<String> types = Worklist.closure(
                annotations.stream()
                        .map(each -> module.qualified(each.type(), in))
                        .toList(),
                type -> Stream.of(type)
                        .filter(graph::isApplication)
                        .flatMap(each -> module.signature(each).stream())
                        .flatMap(composed -> composed.type().annotations().stream()
                                .map(each -> module.qualified(each.type(), composed)))
                        .filter(each -> !each.startsWith("java.lang.")));
        return types.stream();
    }

    /** Whether the container is known to act on an annotation. Spring 5 also needs the method to be public. */
    private boolean isRead(String annotation) {
        if (SpringPresence.of(graph).isAbsent(method)) {
            return !graph.isApplication(annotation);
        }
        boolean isSpring5 = module.shared(Boolean.class, "Spring 5", this::isSpring5);
        boolean mayBeOfJavax = module.names(method.in().file())
                .possible(annotation)
                .anyMatch(SpringTransactions.JAVAX_ANNOTATION::equals);
        return SpringTransactions.readsAnnotation(
                        mayBeOfJavax ? SpringTransactions.JAVAX_ANNOTATION : annotation, isSpring5)
                && (!isSpring5 || countsAsPublic());
    }

    private boolean isSpring5() {
        if (module.classPath().exists(SpringTransactions.OF_SPRING_5)) {
            return true;
        }
        // Without Spring on the class path, the version of JPA in the sources decides.
        return !module.classPath().exists(ThreadTransactions.STEREOTYPE)
                && module.files().stream()
                        .anyMatch(file -> SourceText.contains(file, SpringTransactions.OLD_PERSISTENCE));
    }

    private boolean countsAsPublic() {
        return method.isCompiled()
                || method.in().file().isKotlin()
                || method.in().isInterface()
                || SourceText.hasModifier(method.in().file(), method.method().span(), "public");
    }

    /** Spring searches the interfaces and overridden methods only for its own annotation. */
    private boolean isLostByInheritance(String annotation) {
        if (!method.hasBody() || !SpringTransactions.isOfJta(annotation)) {
            return false;
        }
        Annotation nearest =
                new DeclaredTransactions(graph).written(method).orElseThrow().annotation();
        return Stream.concat(
                        graph.withMetaAnnotations(method.in(), method.method().annotations()),
                        graph.applicationTypes(method.className())
                                .filter(in -> !in.isInterface() || in.isSame(method.in()))
                                .flatMap(in ->
                                        graph.withMetaAnnotations(in, in.type().annotations())))
                .noneMatch(each -> each.equals(nearest)
                        || (each.is(TransactionApis.ANNOTATION)
                                && each.values().isEmpty()
                                && nearest.values().isEmpty()));
    }

    /**
     * An annotation of the application may change the settings of the {@code @Transactional} that it is composed of.
     */
    private boolean isComposed() {
        return Stream.concat(method.method().annotations().stream(), method.in().type().annotations().stream())
                .flatMap(annotation ->
                        graph.module().signature(graph.module().qualified(annotation.type(), method.in())).stream())
                .filter(type -> graph.isApplication(type.type().qualifiedName()))
                .anyMatch(type -> type.type().annotations().stream()
                        .anyMatch(part -> part.is(TransactionApis.ANNOTATION)
                                ? !type.type().methods().isEmpty()
                                : graph.withMetaAnnotations(type, part)
                                        .anyMatch(each -> each.is(TransactionApis.ANNOTATION))));
    }
}
