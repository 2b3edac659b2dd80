package dev.fencing.code.commit;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.execution.DeclaredTransactions;
import dev.fencing.code.execution.Placements;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.SpringTransactions;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the proxy of a bean does around one of its methods.
 *
 * @param isInterceptedOutside whether other advice may run around the transaction
 * @param isInterceptedInside whether an aspect of the application may run inside it
 */
record ProxyAdvice(
        Optional<Rules> transaction,
        boolean isJdbiTransaction,
        boolean isAsynchronous,
        boolean isInterceptedOutside,
        boolean isInterceptedInside) {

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

    static ProxyAdvice of(CallGraph graph, Member method, boolean hasAspects) {
        ProgramIndex module = graph.module();
        List<String> own = Stream.concat(Stream.of(method), graph.overridden(method))
                .flatMap(each -> each.method().annotations().stream()
                        .map(annotation -> module.qualified(annotation.type(), each.in())))
                .toList();
        List<String> all = Stream.concat(
                        own.stream(),
                        method.in().type().annotations().stream()
                                .map(each -> module.qualified(each.type(), method.in())))
                .toList();
        boolean hasOwnAdvice = hasAspects
                && all.stream().anyMatch(type -> graph.isApplication(type) && !SpringTransactions.isPassive(type));
        boolean hasBody = method.method().body().isPresent();
        return new ProxyAdvice(
                isComposed(graph, method)
                        ? Optional.of(new Rules(
                                module,
                                Propagation.UNKNOWN,
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                List.of(Thrown.THROWABLE)))
                        : new DeclaredTransactions(graph).written(method).map(each -> rules(module, method, each)),
                hasBody
                        && own.stream().anyMatch(SpringTransactions::isJdbiTransaction)
                        && graph.subtypes(method.className())
                                .noneMatch(type -> module.type(type)
                                        .filter(in -> in.type().kind() != TypeDeclaration.Kind.INTERFACE)
                                        .isPresent()),
                Placements.of(graph).of(method).stream()
                                .anyMatch(place -> Placements.of(graph).leavesThread(method, place))
                        || all.stream().map(Names::simple).anyMatch(BackgroundWork::isAsynchronous),
                hasOwnAdvice
                        || all.stream().map(Names::simple).anyMatch(SpringTransactions::intercepts)
                        || (hasBody
                                && own.stream()
                                        .anyMatch(type ->
                                                !graph.isApplication(type) && !SpringTransactions.isPassive(type))),
                hasOwnAdvice);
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

    private static Rules rules(ProgramIndex module, Member method, DeclaredTransactions.Declared declared) {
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
                Stream.of("rollbackFor", "rollbackOn").flatMap(types).toList(),
                module.strings(annotation, "rollbackForClassName", method.in()).stream()
                        .filter(name -> !name.isEmpty())
                        .toList(),
                Stream.concat(
                                Stream.of("noRollbackFor", "dontRollbackOn").flatMap(types),
                                annotation.value("noRollbackForClassName").map(any -> Thrown.THROWABLE).stream())
                        .toList());
    }
}
