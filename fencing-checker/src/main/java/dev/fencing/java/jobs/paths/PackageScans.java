package dev.fencing.java.jobs.paths;

import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads which types a configuration class selects, as with {@code @MapperScan} or {@code @EnableJpaRepositories}. */
record PackageScans(CallGraph graph, Known in) {

    boolean includes(Annotation scan, Known type) {
        List<String> packages = Stream.of("value", "basePackages", "basePackageClasses")
                .flatMap(element -> scan.value(element).stream())
                .flatMap(this::packages)
                .toList();
        boolean isMarked = Attribute.constants(scan, "annotationClass").stream()
                .allMatch(each -> Trees.hasAnnotation(type.type().annotations(), Names.simple(each)));
        return isMarked
                && passesFilters(scan, type)
                && (packages.isEmpty() ? List.of(in.file().packageName()) : packages)
                        .stream().anyMatch(each -> isBelow(type.type().qualifiedName(), each));
    }

    /** Two scans often divide one package by a marker. A filter that is not understood keeps the type. */
    private boolean passesFilters(Annotation scan, Known type) {
        List<UncertainMatch> included = filters(scan, "includeFilters", type).toList();
        return filters(scan, "excludeFilters", type).noneMatch(each -> each == UncertainMatch.ALWAYS)
                && (included.isEmpty() || included.stream().anyMatch(each -> each != UncertainMatch.NEVER));
    }

    private Stream<UncertainMatch> filters(Annotation scan, String element, Known type) {
        return scan.value(element).stream()
                .flatMap(value -> Trees.elements(value).stream())
                .map(each -> each instanceof Expression.Annotated filter
                        ? matches(filter.annotation(), type)
                        : UncertainMatch.MAYBE);
    }

    private UncertainMatch matches(Annotation filter, Known type) {
        List<String> kind = Attribute.constants(filter, "type");
        if (!Set.of("ANNOTATION", "ASSIGNABLE_TYPE").containsAll(kind)) {
            return UncertainMatch.MAYBE;
        }
        ProgramIndex module = graph.module();
        boolean matches = Stream.of("value", "classes")
                .flatMap(element -> Attribute.constants(filter, element).stream())
                .anyMatch(marker -> module.isSubtype(type.type().qualifiedName(), module.qualified(marker, in))
                        || graph.withMetaAnnotations(type, type.type().annotations())
                                .anyMatch(each -> each.is(Names.simple(marker))));
        return matches ? UncertainMatch.ALWAYS : UncertainMatch.NEVER;
    }

    Stream<String> packages(Expression value) {
        return Trees.elements(value).stream()
                .flatMap(each -> each instanceof Expression.ClassLiteral marker
                        ? Stream.of(Names.parent(graph.module().qualified(marker.type(), in)))
                        : graph.module().strings(each, in).stream().flatMap(list -> Stream.of(list.split("[,;\\s]+"))));
    }

    /** A package may have wildcards, as in {@code shop.**.mapper}. */
    static boolean isBelow(String type, String pattern) {
        String expression = Stream.of(pattern.split("\\."))
                .map(part -> part.equals("**")
                        ? "(?:[^.]+\\.)*"
                        : Pattern.quote(part).replace("*", "\\E[^.]*\\Q") + "\\.")
                .collect(Collectors.joining());
        return pattern.isEmpty() || Pattern.compile(expression).matcher(type).lookingAt();
    }
}
