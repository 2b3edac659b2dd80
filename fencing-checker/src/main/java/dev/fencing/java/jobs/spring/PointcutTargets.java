package dev.fencing.java.jobs.spring;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.libraries.AdvisedMethod;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the application's methods for pointcuts. */
record PointcutTargets(CallGraph graph) {

    /** {@code classes} and {@code annotations} are those of the method's hierarchy. */
    AdvisedMethod of(Member method, List<String> classes, List<String> annotations) {
        ProgramIndex module = graph.module();
        // "within" also selects the nested classes of a class.
        List<Known> enclosing = classes.stream()
                .flatMap(each -> module.type(each).stream())
                .flatMap(in -> module.withEnclosing(in).stream().skip(1))
                .flatMap(in -> graph.applicationTypes(in.type().qualifiedName()))
                .toList();
        boolean isExact = method.hasSourceBody()
                && !method.in().isInterface()
                && graph.subtypes(method.className()).findAny().isEmpty();
        Stream<String> outerClasses =
                enclosing.stream().flatMap(in -> module.withSupertypes(in.type().qualifiedName()).stream());
        Stream<String> outerAnnotations = enclosing.stream()
                .flatMap(in -> in.type().annotations().stream())
                .map(each -> Names.simple(each.type()));
        return new AdvisedMethod(
                method.method().name(),
                Stream.concat(classes.stream(), outerClasses).toList(),
                classes.stream()
                        .filter(each -> module.signature(each).isEmpty())
                        .toList(),
                Stream.concat(annotations.stream(), outerAnnotations).toList(),
                () -> beans(method.className()),
                isExact ? Optional.of(declaration(method)) : Optional.empty());
    }

    private AdvisedMethod.Declaration declaration(Member method) {
        return new AdvisedMethod.Declaration(
                method.className(),
                retained(method.in(), method.in().type().annotations()),
                retained(method.in(), method.method().annotations()));
    }

    private List<String> retained(Known in, List<Annotation> annotations) {
        return annotations.stream()
                .map(each -> graph.module().qualified(each.type(), in))
                .filter(type -> type.startsWith(Frameworks.SPRING)
                        || graph.module().type(type).stream()
                                .flatMap(declared -> declared.type().annotations().stream())
                                .anyMatch(each -> each.is("Retention")
                                        && Attribute.constants(each, "value").contains("RUNTIME")))
                .toList();
    }

    /** Returns the names that the beans of a class may have; none if they are not known. */
    private List<String> beans(String type) {
        ProgramIndex module = graph.module();
        List<Known> classes = graph.withSubtypes(type)
                .flatMap(each -> module.type(each).stream())
                .toList();
        boolean isDeclared =
                Components.of(graph).contains(type) || classes.stream().anyMatch(Known::isInterface);
        if (classes.isEmpty() || !isDeclared || mayBeRenamed()) {
            return List.of();
        }
        List<List<String>> names = new ArrayList<>();
        for (Known in : classes) {
            names.add(defaultNames(in));
            graph.withMetaAnnotations(in, in.type().annotations())
                    .filter(each -> namesBean(each, in))
                    .forEach(each -> names.addAll(given(each, in)));
        }
        graph.inFilesWith("Bean")
                .filter(factory -> graph.mayBe(module.resultOf(factory), type)
                        && (graph.isApplication(module.resultOf(factory)) || mayCreate(factory, classes)))
                .forEach(factory -> graph.inheritedAnnotations(factory)
                        .filter(each -> ThreadTransactions.declaresBean(Names.simple(each.type())))
                        .forEach(each -> {
                            names.add(List.of(factory.method().name()));
                            names.addAll(given(each, factory.in()));
                        }));
        return names.contains(List.of())
                ? List.of()
                : names.stream().flatMap(List::stream).toList();
    }

    /** Whether a method whose result has a library's type, such as {@code Runnable}, may return one of the classes. */
    private boolean mayCreate(Member factory, List<Known> classes) {
        String result = graph.module().resultOf(factory);
        return result.equals(Names.OBJECT)
                || result.endsWith("FactoryBean")
                || classes.stream()
                        .anyMatch(in -> graph.module().isSubtype(in.type().qualifiedName(), result));
    }

    private boolean namesBean(Annotation annotation, Known in) {
        return graph.withMetaAnnotations(in, annotation)
                .anyMatch(each -> ThreadTransactions.declaresComponent(Names.simple(each.type())));
    }

    private List<List<String>> given(Annotation annotation, Known in) {
        return Stream.of("value", "name")
                .filter(element -> annotation.value(element).isPresent())
                .map(element -> graph.module().strings(annotation, element, in))
                .toList();
    }

    /** A scanned class is named without its package, and an imported one with it. */
    private List<String> defaultNames(Known in) {
        String qualified = in.type().qualifiedName();
        List<Known> nesting = graph.module().withEnclosing(in);
        Known outermost = nesting.get(nesting.size() - 1);
        String name = qualified.substring(outermost.type().qualifiedName().length()
                - outermost.type().name().length());
        boolean keepsCase = name.length() > 1 && Character.isUpperCase(name.charAt(1));
        String scanned = keepsCase ? name : name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
        boolean mayBeImported = graph.module()
                .allTypes()
                .anyMatch(each -> Names.hasAnnotation(each.type().annotations(), "Import"::equals));
        return mayBeImported ? List.of(scanned, qualified) : List.of(scanned);
    }

    private boolean mayBeRenamed() {
        ProgramIndex module = graph.module();
        return module.shared(
                Boolean.class,
                "renames beans",
                () -> module.files().stream()
                        .anyMatch(file -> SpringTransactions.BEAN_NAMING.stream()
                                .anyMatch(word -> SourceText.contains(file, word))));
    }
}
