package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the objects to which Lombok's {@code @Delegate} passes calls on. The generated methods have no source. */
public final class Delegates {

    /** A delegate, with the types whose methods are the only ones that it gets, and those that it does not get. */
    private record Delegate(StaticType type, List<String> only, List<String> excluded) {}

    private final ProgramIndex module;
    private final Map<String, List<Delegate>> byClass = new HashMap<>();

    private Delegates(ProgramIndex module) {
        this.module = module;
        module.allTypes().forEach(this::add);
    }

    public static Delegates of(ProgramIndex module) {
        return module.shared(Delegates.class, Delegates::new);
    }

    public boolean areUsed() {
        return !byClass.isEmpty();
    }

    /** Returns the types of the delegates that a class declares or inherits. */
    public Stream<StaticType> in(String type) {
        return all(type).map(Delegate::type);
    }

    /** The same for those that get the calls of a method. */
    public Stream<StaticType> in(String type, String method) {
        Predicate<String> declares = each ->
                !module.methods().named(module.withSupertypes(each), method).isEmpty();
        return all(type)
                .filter(each -> each.excluded().stream().noneMatch(declares))
                .filter(each -> each.only().isEmpty() || each.only().stream().anyMatch(declares))
                .map(Delegate::type);
    }

    private Stream<Delegate> all(String type) {
        return areUsed()
                ? module.withSupertypes(type).stream().flatMap(each -> byClass.getOrDefault(each, List.of()).stream())
                : Stream.empty();
    }

    /** Returns the types whose methods a class has: itself, its supertypes, and then those of its delegates. */
    public List<String> withSupertypes(String type) {
        List<String> own = module.withSupertypes(type);
        return areUsed()
                ? Stream.concat(own.stream(), in(type).flatMap(each -> module.withSupertypes(each.name()).stream()))
                        .distinct()
                        .toList()
                : own;
    }

    private void add(Known in) {
        TypeScope scope = new TypeScope(module, in);
        in.type().fields().forEach(field -> add(in, field.annotations(), () -> scope.resolve(field)));
        in.type().methods().forEach(method -> add(in, method.annotations(), () -> scope.result(method)));
    }

    private void add(Known in, List<Annotation> annotations, Supplier<StaticType> type) {
        for (Annotation each : annotations) {
            if (each.is("Delegate")
                    && module.names(in.file())
                            .possible(module.qualified(each.type(), in))
                            .anyMatch(LibraryTypes::isOfLombok)) {
                byClass.computeIfAbsent(in.type().qualifiedName(), key -> new ArrayList<>())
                        .add(new Delegate(type.get(), classes(in, each, "types"), classes(in, each, "excludes")));
            }
        }
    }

    private List<String> classes(Known in, Annotation annotation, String element) {
        return annotation.value(element).stream()
                .flatMap(value -> Trees.find(value, Expression.ClassLiteral.class))
                .map(each -> module.qualified(each.type(), in))
                .toList();
    }
}
