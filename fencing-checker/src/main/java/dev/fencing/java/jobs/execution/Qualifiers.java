package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.UncertainMatch;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the qualifiers among the annotations of a bean or an injection point. */
record Qualifiers(CallGraph graph) {

    private static final String VALUE = "value";

    /**
     * One qualifier, with the values that are written out.
     *
     * @param type its annotation; empty for those that only hold a name, such as {@code @Qualifier("depot")}
     */
    record Qualifier(String type, SortedMap<String, String> values) {

        static Qualifier named(String name) {
            return new Qualifier("", new TreeMap<>(Map.of(VALUE, name)));
        }

        boolean isName() {
            return type.isEmpty();
        }

        /** Returns the name that it holds. Any other qualifier gets a text that no bean can have as its name. */
        String text() {
            String all = String.join(", ", values.values());
            return isName() ? all : "@" + type + (all.isEmpty() ? "" : "(" + all + ")");
        }

        /** Whether it selects a bean that has these names and qualifiers. */
        UncertainMatch selects(List<String> names, List<Qualifier> ofBean) {
            if (ofBean.contains(this) || (values.size() == 1 && names.contains(values.getOrDefault(VALUE, "")))) {
                return UncertainMatch.ALWAYS;
            }
            return ofBean.stream().anyMatch(this::mayEqual) ? UncertainMatch.MAYBE : UncertainMatch.NEVER;
        }

        /** An element that one of the two leaves out has its default, which may be the other's value. */
        private boolean mayEqual(Qualifier other) {
            return type.equals(other.type)
                    && values.entrySet().stream()
                            .allMatch(each ->
                                    each.getValue().equals(other.values.getOrDefault(each.getKey(), each.getValue())));
        }
    }

    /** An annotation, and the type in which its names are resolved. */
    private record Use(Known in, Annotation annotation) {
        String simpleName() {
            return Names.simple(annotation.type());
        }
    }

    /** As in Spring, an annotation counts if it is a qualifier, or is directly annotated with one. */
    List<Qualifier> of(Known in, List<Annotation> annotations) {
        return uses(in, annotations)
                .flatMap(each -> Stream.concat(Stream.of(each), parts(each)))
                .flatMap(each -> read(each).stream())
                .distinct()
                .toList();
    }

    /** Whether the annotations can select a bean only through the qualifiers that {@link #of} returns. */
    boolean areUnderstood(InjectionPoint point) {
        return uses(point.in(), point.annotations()).allMatch(each -> isUnderstood(each, point));
    }

    private boolean isUnderstood(Use use, InjectionPoint point) {
        if (DataSources.selectsNoBean(type(use))) {
            return true;
        } else if (use.annotation().is("Qualifier") && name(use).isEmpty()) {
            return false;
        }
        boolean isQualifier = !of(use.in(), List.of(use.annotation())).isEmpty();
        return (point.isOfSpring() || isQualifier)
                && isReadable(use)
                && (!graph.isApplication(type(use)) || parts(use).allMatch(this::isReadable));
    }

    private boolean isReadable(Use use) {
        Optional<String> element = DataSources.qualifier(use.simpleName());
        if (element.isPresent()) {
            return use.annotation()
                    .value(element.get())
                    .map(name -> graph.module().strings(name, use.in()).size() == 1)
                    .orElse(true);
        }
        // Only its declaration shows that an annotation is no qualifier.
        return DataSources.selectsNoBean(type(use))
                || (!DataSources.injectsExpression(use.simpleName())
                        && graph.module().signature(type(use)).isPresent());
    }

    /** Lombok moves an inner annotation to the code that it generates, as in {@code @Setter(onParam_ = @Depot)}. */
    private static Stream<Use> uses(Known in, List<Annotation> annotations) {
        Stream<Annotation> inner = annotations.stream()
                .flatMap(each -> each.values().values().stream())
                .flatMap(each -> Trees.elements(each).stream())
                .flatMap(each ->
                        each instanceof Expression.Annotated nested ? Stream.of(nested.annotation()) : Stream.empty());
        return Stream.concat(annotations.stream(), inner).map(each -> new Use(in, each));
    }

    private Optional<Qualifier> read(Use use) {
        if (DataSources.qualifier(use.simpleName()).isPresent()) {
            return name(use).map(Qualifier::named);
        }
        // In @Qualifier("depot") @interface Depot, the name is the qualifier.
        if (parts(use)
                .noneMatch(
                        each -> each.annotation().is("Qualifier") && name(each).isEmpty())) {
            return Optional.empty();
        }
        SortedMap<String, String> values = new TreeMap<>();
        use.annotation().values().keySet().forEach(element -> values.put(element, value(use, element)));
        return Optional.of(new Qualifier(type(use), values));
    }

    private Optional<String> name(Use use) {
        return DataSources.qualifier(use.simpleName())
                .map(element -> graph.module().string(use.annotation(), element, use.in()))
                .filter(name -> !name.isEmpty());
    }

    private String value(Use use, String element) {
        return graph.module().strings(use.annotation(), element, use.in()).stream()
                .findFirst()
                .orElse(String.join(", ", Attribute.constants(use.annotation(), element)));
    }

    private Stream<Use> parts(Use use) {
        return graph.module().signature(type(use)).stream()
                .flatMap(known -> known.type().annotations().stream().map(each -> new Use(known, each)));
    }

    private String type(Use use) {
        return graph.module().qualified(use.annotation().type(), use.in());
    }
}
