package dev.fencing.code.resolve;

import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the subclasses of a type and the overrides of a method. */
public final class Implementations {

    /** A method with a body, and its class. */
    public record Implementation(Known in, Method method) {}

    private static final int ANY = -1;

    private final ProgramIndex module;
    private final Map<String, List<Known>> subclasses = new HashMap<>();
    /** How many parameters the module's lambdas have; method references may have any number. */
    private final Set<Integer> lambdas = new HashSet<>();

    Implementations(ProgramIndex module) {
        this.module = module;
        for (SourceFile file : module.files()) {
            file.types().forEach(type -> named(file, type));
        }
    }

    /** All code that a call of a method without code may reach; nothing if there may be more than is known. */
    public List<Implementation> of(Callee open) {
        Optional<Known> in = module.type(open.owner());
        if (in.isEmpty() || (isFunction(in.get()) && (lambdas.contains(ANY) || lambdas.contains(open.parameters())))) {
            return List.of();
        }
        return subclasses.getOrDefault(open.owner(), List.of()).stream()
                .flatMap(subclass -> subclass.type().methods().stream()
                        .filter(method -> method.name().equals(open.name())
                                && method.parameters().size() == open.parameters()
                                && method.body().isPresent())
                        .map(method -> new Implementation(subclass, method)))
                .toList();
    }

    /** Whether a lambda may implement a type. */
    private static boolean isFunction(Known type) {
        return type.type().kind() == TypeDeclaration.Kind.INTERFACE
                && type.type().methods().stream()
                                .filter(method -> method.body().isEmpty())
                                .count()
                        < 2;
    }

    private void named(SourceFile file, TypeDeclaration type) {
        String within = type.qualifiedName();
        add(file, type, within);
        Stream.of(type.fields(), type.initializers(), type.methods())
                .forEach(members -> Trees.forEach(members, each -> see(file, each, within), each -> {
                    if (each instanceof Statement.Declare declare) {
                        add(file, declare.type(), within);
                    }
                }));
        type.types().forEach(inner -> named(file, inner));
    }

    private void see(SourceFile file, Expression expression, String within) {
        if (expression instanceof Expression.New made && made.body().isPresent()) {
            add(file, made.body().get(), within);
        } else if (expression instanceof Expression.Lambda lambda) {
            lambdas.add(lambda.parameters().size());
        } else if (expression instanceof Expression.Reference) {
            lambdas.add(ANY);
        }
    }

    private void add(SourceFile file, TypeDeclaration type, String within) {
        Set<String> all = new LinkedHashSet<>();
        type.supertypes()
                .forEach(each ->
                        all.addAll(module.withSupertypes(module.names(file).qualified(each.name(), within))));
        all.forEach(each ->
                subclasses.computeIfAbsent(each, any -> new ArrayList<>()).add(new Known(file, type)));
    }

    /** Returns the named and anonymous classes that extend a type. */
    public List<Known> subclasses(String type) {
        return subclasses.getOrDefault(type, List.of());
    }
}
