package dev.fencing.java.program.resolve;

import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the subclasses of a type and the overrides of a method. */
public final class Implementations {
    private final ProgramIndex module;
    private final Map<String, List<Known>> named = new HashMap<>();
    private final Map<String, List<Known>> all = new HashMap<>();
    private final Map<Callee, List<Member>> overrides = new HashMap<>();
    private final Map<Integer, Boolean> lambdas = new HashMap<>();

    Implementations(ProgramIndex module) {
        this.module = module;
    }

    /** Returns the overrides of a method, or none if a lambda may implement it too. */
    public List<Member> of(Callee open) {
        boolean mayBeLambda = module.type(open.owner())
                .filter(in -> module.methods().withBody(open).isEmpty()
                        && isFunction(in.type())
                        && lambdas.computeIfAbsent(open.parameters(), this::hasLambda))
                .isPresent();
        return mayBeLambda ? List.of() : overrides(open);
    }

    /** Returns the overrides of a method in classes, whether or not lambdas implement it too. */
    public List<Member> overrides(Callee open) {
        return overrides.computeIfAbsent(open, this::find);
    }

    private List<Member> find(Callee open) {
        if (module.type(open.owner()).isEmpty()) {
            return List.of();
        }
        return subclasses(open.owner()).stream()
                .flatMap(subclass -> overridesFor(subclass, open).stream())
                .distinct()
                .toList();
    }

    private List<Member> overridesFor(Known subclass, Callee open) {
        String name = subclass.type().qualifiedName();
        for (Known in : module.hierarchy(subclass)) {
            // A class may implement an interface with a method that it inherits from a class which does not.
            boolean isUnrelatedBase =
                    !in.isInterface() && !module.areRelated(in.type().qualifiedName(), open.owner());
            if (!in.isSame(subclass) && !isUnrelatedBase) {
                continue;
            }
            List<Member> found = in.methods()
                    .filter(method -> module.methods().overrides(method, open, name) && method.hasBody())
                    .toList();
            if (!found.isEmpty()) {
                // The nearest method hides those further up.
                return found;
            }
        }
        return List.of();
    }

    /** Returns the named, local and anonymous classes that extend a type. */
    public List<Known> subclasses(String type) {
        return all.computeIfAbsent(
                type,
                key -> Stream.concat(
                                named(type).stream(),
                                Stream.concat(
                                                Stream.of(type),
                                                named(type).stream()
                                                        .map(each -> each.type().qualifiedName()))
                                        .flatMap(this::local))
                        .toList());
    }

    /** Returns the top-level and member classes that extend a type. */
    public List<Known> named(String type) {
        if (named.isEmpty()) {
            named.put("", List.of());
            module.allTypes()
                    .forEach(in -> module.withSupertypes(in.type().qualifiedName()).stream()
                            .skip(1)
                            .forEach(parent -> named.computeIfAbsent(parent, any -> new ArrayList<>())
                                    .add(in)));
        }
        return named.getOrDefault(type, List.of());
    }

    /** Returns the expressions that declare a local or anonymous class directly below a type. */
    public Stream<NameIndex.Mention> localUses(String parent) {
        return module.mentions()
                .localSubclasses(Names.simple(parent))
                .filter(use -> use.at() instanceof Expression.New created
                        && module.qualified(created.type(), use.member().in()).equals(parent));
    }

    private Stream<Known> local(String parent) {
        return localUses(parent)
                .flatMap(use -> ((Expression.New) use.at())
                        .body().map(body -> new Known(use.member().in().file(), body)).stream());
    }

    /** Whether a lambda can implement a type. */
    public static boolean isFunction(TypeDeclaration type) {
        return type.kind() == TypeDeclaration.Kind.INTERFACE
                && type.methods().stream()
                                .filter(method -> method.body().isEmpty())
                                .count()
                        < 2;
    }

    private boolean hasLambda(int parameters) {
        return module.files().stream()
                .filter(file -> file.text().contains("->") || file.text().contains("::"))
                .flatMap(file -> file.types().stream())
                .flatMap(type -> Trees.find(type, Expression.class))
                .anyMatch(each -> each instanceof Expression.Reference
                        || (each instanceof Expression.Lambda lambda
                                && lambda.parameters().size() == parameters));
    }
}
