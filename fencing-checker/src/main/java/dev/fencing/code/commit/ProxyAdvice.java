package dev.fencing.code.commit;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.Components;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.Placements;
import dev.fencing.code.execution.Proxies;
import dev.fencing.code.execution.SpringPresence;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.SourceText;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Exceptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the proxy of a bean does around one of its methods.
 *
 * @param isInterceptedOutside whether other advice may run around the transaction
 * @param isInterceptedInside whether an aspect of the application may run inside it
 * @param doubt why the method may behave otherwise than its code and annotations say
 */
record ProxyAdvice(
        Optional<Rules> transaction,
        boolean isJdbiTransaction,
        boolean isAsynchronous,
        boolean isInterceptedOutside,
        boolean isInterceptedInside,
        Optional<Gap> doubt) {

    /**
     * The settings of {@code @Transactional}.
     *
     * @param manager its name as in the annotation, unless that cannot be read
     */
    record Rules(
            ProgramIndex module,
            Propagation propagation,
            Optional<String> manager,
            List<String> rollbackFor,
            List<String> rollbackForNames,
            List<String> commitFor) {

        /** Returns rules under which no exception is known to roll back. */
        static Rules unreliable(ProgramIndex module, Propagation propagation) {
            return new Rules(module, propagation, Optional.of(""), List.of(), List.of(), List.of(Exceptions.THROWABLE));
        }

        /**
         * Whether an exception is certain to roll back. Spring takes the nearest rule, and any that commits may be it.
         */
        boolean rollsBack(Thrown thrown) {
            return commitFor.stream().noneMatch(type -> thrown.mayBe(module, type))
                    && (thrown.isUnchecked(module)
                            || rollbackFor.stream().anyMatch(type -> thrown.is(module, type))
                            || rollbackForNames.stream()
                                    .anyMatch(name -> thrown.supertypes(module).stream()
                                            .anyMatch(type -> Names.simple(type).contains(name)
                                                    || (type.startsWith("java.") && type.equals(name)))));
        }
    }

    static ProxyAdvice of(CallGraph graph, Member method, Aspects aspects) {
        ProgramIndex module = graph.module();
        List<String> own = graph.withOverridden(method)
                .flatMap(each -> typesOf(graph, each.in(), each.method().annotations()))
                .toList();
        // Advice on a class applies to the methods of its subclasses, and to those that it inherits.
        List<String> classes = graph.withSubtypes(method.className())
                .flatMap(each -> module.withSupertypes(each).stream())
                .distinct()
                .toList();
        List<String> all = Stream.concat(
                        own.stream(),
                        classes.stream()
                                .filter(graph::isApplication)
                                .flatMap(each -> module.signature(each).stream())
                                .flatMap(in -> typesOf(graph, in, in.type().annotations())))
                .toList();
        List<String> names = all.stream().map(Names::simple).toList();
        boolean mayBeBean = Components.of(graph).contains(method.className())
                || !aspects.exist()
                || !Proxies.of(graph).isCreatedByHand(method.className());
        List<Aspects.Advice> advice = mayBeBean ? aspects.around(method, classes, names) : List.of();
        // An annotation of the application asks an aspect for something, which may be another pool or transaction.
        boolean hasOwnAdvice = !advice.isEmpty()
                || (aspects.exist()
                        && all.stream()
                                .anyMatch(type -> graph.isApplication(type) && !SpringTransactions.isPassive(type)));
        boolean hasBody = method.hasBody();
        List<String> declared = all.stream()
                .filter(each -> Names.simple(each).equals(Transactions.ANNOTATION))
                .toList();
        Optional<Rules> rules = isComposed(graph, method)
                ? Optional.of(Rules.unreliable(module, Propagation.UNKNOWN))
                : new DeclaredTransactions(graph).written(method).map(each -> rules(graph, method, each));
        boolean mayBeIgnored = rules.isPresent()
                && !declared.isEmpty()
                && (!isRead(graph, method, declared.get(0)) || isLostByInheritance(graph, method, declared.get(0)));
        // Spring ends the transaction when the function first suspends, and the rest may run on any thread.
        boolean suspends = rules.isPresent()
                && method.method().parameters().stream().anyMatch(each -> KotlinLibrary.isContinuation(each.type()));
        return new ProxyAdvice(
                suspends
                        ? Optional.of(Rules.unreliable(module, Propagation.UNKNOWN))
                        : mayBeIgnored
                                ? rules.map(each -> Rules.unreliable(
                                        module,
                                        declared.size() == 1
                                                ? each.propagation().withoutOwnTransaction()
                                                : Propagation.UNKNOWN))
                                : rules,
                hasBody
                        && own.stream().anyMatch(SpringTransactions::isJdbiTransaction)
                        && graph.subtypes(method.className())
                                .noneMatch(type -> module.type(type)
                                        .filter(in -> !in.isInterface())
                                        .isPresent()),
                Placements.of(graph).of(method).stream()
                                .anyMatch(place -> Placements.of(graph).leavesThread(method, place))
                        || names.stream().anyMatch(BackgroundWork::isAsynchronous)
                        || advice.stream().anyMatch(Aspects.Advice::detaches),
                hasOwnAdvice
                        || names.stream().anyMatch(SpringTransactions::intercepts)
                        || (hasBody
                                && own.stream()
                                        .anyMatch(type ->
                                                !graph.isApplication(type) && !SpringTransactions.isPassive(type))),
                hasOwnAdvice,
                suspends
                        ? Optional.of(suspending(method))
                        : mayBeIgnored
                                ? Optional.of(Gap.ignoredAnnotation(method))
                                : advice.stream().findFirst().map(each -> Gap.advised(each.in(), method)));
    }

    private static Gap suspending(Member method) {
        return new Gap(
                Gap.name(method) + " is a suspend function, whose transaction ends when it suspends",
                "Move the claim check and the write into a @Transactional function without suspend, or into a TransactionTemplate.");
    }

    /** Returns the types of some annotations, and of all that the application has composed them of. */
    private static Stream<String> typesOf(CallGraph graph, Known in, List<Annotation> annotations) {
        ProgramIndex module = graph.module();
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
    private static boolean isRead(CallGraph graph, Member method, String annotation) {
        ProgramIndex module = graph.module();
        if (SpringPresence.of(graph).isAbsent(method)) {
            return !graph.isApplication(annotation);
        }
        boolean isSpring5 = module.shared(
                Boolean.class,
                "Spring 5",
                () -> module.outside().exists(SpringTransactions.OF_SPRING_5)
                        || (!module.outside().exists(ThreadTransactions.STEREOTYPE)
                                && module.files().stream()
                                        .anyMatch(file ->
                                                SourceText.contains(file, SpringTransactions.OLD_PERSISTENCE))));
        boolean mayBeOfJavax = module.names(method.in().file())
                .possible(annotation)
                .anyMatch(SpringTransactions.JAVAX_ANNOTATION::equals);
        return SpringTransactions.readsAnnotation(
                        mayBeOfJavax ? SpringTransactions.JAVAX_ANNOTATION : annotation, isSpring5)
                && (!isSpring5
                        || method.isCompiled()
                        || method.in().file().isKotlin()
                        || method.in().isInterface()
                        || SourceText.hasModifier(
                                method.in().file(), method.method().span(), "public"));
    }

    /** Spring searches the interfaces and overridden methods only for its own annotation. */
    private static boolean isLostByInheritance(CallGraph graph, Member method, String annotation) {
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
                        || (each.is(Transactions.ANNOTATION)
                                && each.values().isEmpty()
                                && nearest.values().isEmpty()));
    }

    /** Whether the proxy does anything that matters here. */
    boolean isPresent() {
        return transaction.isPresent() || isAsynchronous || isInterceptedOutside;
    }

    /**
     * An annotation of the application may change the settings of the {@code @Transactional} that it is composed of.
     */
    private static boolean isComposed(CallGraph graph, Member method) {
        return Stream.concat(method.method().annotations().stream(), method.in().type().annotations().stream())
                .flatMap(annotation ->
                        graph.module().signature(graph.module().qualified(annotation.type(), method.in())).stream())
                .filter(type -> graph.isApplication(type.type().qualifiedName()))
                .anyMatch(type -> type.type().annotations().stream()
                        .anyMatch(part -> part.is(Transactions.ANNOTATION)
                                ? !type.type().methods().isEmpty()
                                : graph.withMetaAnnotations(type, part)
                                        .anyMatch(each -> each.is(Transactions.ANNOTATION))));
    }

    private static Rules rules(CallGraph graph, Member method, DeclaredTransactions.Declared declared) {
        ProgramIndex module = graph.module();
        Annotation annotation = declared.annotation();
        Function<String, Stream<String>> types = element ->
                Attribute.constants(annotation, element).stream().map(type -> module.qualified(type, method.in()));
        // The value is the propagation in Jakarta's annotation, and the manager in Spring's.
        List<String> value = Attribute.constants(annotation, "value").stream()
                .filter(each -> Propagation.named(each) != Propagation.UNKNOWN)
                .toList();
        Propagation propagation = Stream.concat(value.stream(), Attribute.constants(annotation, "propagation").stream())
                .findFirst()
                .map(Propagation::named)
                .orElse(Propagation.REQUIRED);
        List<List<String>> managers = Stream.of("value", "transactionManager")
                .filter(element -> value.isEmpty() && annotation.value(element).isPresent())
                .map(element -> module.strings(annotation, element, method.in()))
                .toList();
        Optional<String> manager = managers.contains(List.of())
                ? Optional.empty()
                : Optional.of(managers.stream().map(names -> names.get(0)).collect(Collectors.joining()));
        boolean isReadOnly = annotation
                .value("readOnly")
                .filter(each -> !Trees.isLiteral(each, "false"))
                .isPresent();
        return new Rules(
                module,
                isReadOnly ? propagation.withoutOwnTransaction() : propagation,
                manager,
                Stream.concat(
                                Stream.of("rollbackFor", "rollbackOn").flatMap(types),
                                Stream.of(Exceptions.EXCEPTION)
                                        .filter(any -> DefaultRollback.of(graph).coversAll()))
                        .toList(),
                module.strings(annotation, "rollbackForClassName", method.in()).stream()
                        .filter(name -> !name.isEmpty())
                        .toList(),
                Stream.concat(
                                Stream.of("noRollbackFor", "dontRollbackOn").flatMap(types),
                                annotation.value("noRollbackForClassName").map(any -> Exceptions.THROWABLE).stream())
                        .toList());
    }
}
