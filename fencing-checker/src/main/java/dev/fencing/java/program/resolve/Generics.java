package dev.fencing.java.program.resolve;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.TypeParameter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Substitutes type variables along the class hierarchy. */
public record Generics(ProgramIndex module) {
    private record Possible(Set<String> types) {}

    /** Returns the nearest wanted supertype of a type, with its arguments. */
    public Optional<StaticType> supertype(StaticType type, Predicate<String> wanted) {
        Set<String> visited = new HashSet<>();
        for (Deque<StaticType> pending = new ArrayDeque<>(List.of(type)); !pending.isEmpty(); ) {
            StaticType next = pending.pop();
            if (wanted.test(next.name())) {
                return Optional.of(next);
            } else if (visited.add(next.name()) && module.hasSupertype(next.name(), wanted)) {
                module.signature(next.name())
                        .ifPresent(in ->
                                supertypes(in).forEach(parent -> pending.add(substitute(parent, bindings(next, in)))));
            }
        }
        return Optional.empty();
    }

    /** Returns the type arguments that a type passes to one of its supertypes. */
    public List<StaticType> arguments(StaticType type, String supertype) {
        return supertype(type, supertype::equals).map(StaticType::arguments).orElse(List.of());
    }

    /** Returns the types that a class extends or implements directly. */
    public Stream<StaticType> supertypes(Known in) {
        return in.type().supertypes().stream()
                .map(each -> new TypeScope(module, in)
                        .resolve(each.name(), each.arguments(), in.type().span()));
    }

    /** Returns what the variables of a class stand for in an object of the type {@code holder}. */
    public Map<String, StaticType> bindings(StaticType holder, Known in) {
        Map<String, StaticType> bindings = new HashMap<>();
        List<TypeParameter> variables = in.type().parameters();
        String owner = in.type().qualifiedName();
        List<StaticType> arguments = variables.isEmpty() ? List.of() : arguments(holder, owner);
        for (int i = 0; i < Math.min(variables.size(), arguments.size()); i++) {
            bindings.put(owner + "#" + variables.get(i).name(), arguments.get(i));
        }
        return bindings;
    }

    /**
     * Returns what the variable of a class stands for in an object of some type. That type may be an interface to which
     * the class passes its variable: {@code E} is {@code Parcel} for a {@code Crud<Parcel>}, if the class is a
     * {@code Crud<E>}.
     */
    public Optional<StaticType> argument(StaticType holder, Known in, String variable) {
        StaticType self = new TypeScope(module, in).self();
        for (String shared : module.withSupertypes(self.name())) {
            List<StaticType> given = arguments(holder, shared);
            List<StaticType> own = given.isEmpty() ? List.of() : arguments(self, shared);
            for (int i = 0; i < Math.min(own.size(), given.size()); i++) {
                if (own.get(i).variable().equals(variable) && given.get(i).isKnown()) {
                    return Optional.of(given.get(i));
                }
            }
        }
        return Optional.empty();
    }

    /** Binds the variables of a method that occur in a parameter's type. */
    public static void infer(StaticType parameter, StaticType argument, Map<String, StaticType> bindings) {
        if (parameter.variable().startsWith("#") && argument.isKnown()) {
            bindings.putIfAbsent(parameter.variable(), argument);
        } else if (parameter.arguments().size() == argument.arguments().size()) {
            IntStream.range(0, argument.arguments().size())
                    .forEach(i -> infer(parameter.argument(i), argument.argument(i), bindings));
        }
    }

    public StaticType substitute(StaticType type, Map<String, StaticType> bindings) {
        StaticType given = bindings.getOrDefault(type.variable(), StaticType.ANY);
        // A bound such as Repository<T, Long> says more than a class that is missing or has lost its arguments.
        if (given.isKnown()
                && (type.arguments().isEmpty()
                        || !given.arguments().isEmpty()
                        || module.signature(given.name())
                                .filter(in -> in.type().parameters().isEmpty())
                                .isPresent())) {
            return given;
        }
        List<StaticType> arguments = type.arguments().stream()
                .map(each -> substitute(each, bindings))
                .toList();
        return type.name().endsWith("[]") ? arguments.get(0).array() : type.with(arguments);
    }

    /**
     * Returns the classes that a type may stand for. For a variable, these are the arguments of all subclasses, or else
     * its bound.
     */
    public Set<String> possibleTypes(StaticType type) {
        return type.variable().isEmpty()
                ? Set.of(type.isKnown() ? type.name() : Names.OBJECT)
                : module.shared(
                                Possible.class,
                                type.variable() + " " + type.name(),
                                () -> new Possible(findPossibleTypes(type)))
                        .types();
    }

    private Set<String> findPossibleTypes(StaticType type) {
        Set<String> found = new LinkedHashSet<>();
        Worklist<StaticType> pending = Worklist.of(List.of(type));
        for (StaticType next : pending) {
            List<StaticType> given = module
                    .type(next.variable().split("#", -1)[0])
                    .filter(in -> module.mentions()
                            .find(in.type().name())
                            .noneMatch(use -> use.at() instanceof Expression.New))
                    .stream()
                    .flatMap(in -> module.implementations().named(in.type().qualifiedName()).stream()
                            .flatMap(this::supertypes)
                            .filter(parent -> parent.name().equals(in.type().qualifiedName()))
                            .map(parent -> bindings(parent, in).getOrDefault(next.variable(), StaticType.ANY)))
                    .toList();
            given.forEach(pending::add);
            if (given.isEmpty()) {
                found.add(next.isKnown() ? next.name() : Names.OBJECT);
            }
        }
        return found;
    }
}
