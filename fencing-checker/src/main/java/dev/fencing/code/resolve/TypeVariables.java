package dev.fencing.code.resolve;

import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.tree.TypeParameter;
import dev.fencing.code.tree.WrittenType;
import java.util.ArrayDeque;
import java.util.ArrayList;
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

/** Resolves type variables through bounds and subclasses. */
public final class TypeVariables {

    /** Ends the search in cyclic type declarations. */
    private static final int MAX_STEPS = 200;

    /** Where the variables of a type mean something. */
    public record Scope(Known in, Optional<Method> method) {}

    /** A variable and where it is declared; a class may be around the scope that uses it. */
    private record Declared(TypeParameter variable, Scope by) {}

    /** A type, and where the variables that it names mean something. */
    public record Seen(WrittenType type, Scope scope) {}

    /** The type arguments that a subclass passes to its supertype. */
    private record Given(Known subclass, List<String> arguments) {}

    private final ProgramIndex module;
    private final Map<String, List<Given>> given = new HashMap<>();
    private final Set<String> made = new HashSet<>();

    public TypeVariables(ProgramIndex module) {
        this.module = module;
    }

    /** Qualifies a type and its arguments, leaving type variables unchanged. */
    public WrittenType qualified(WrittenType written, Known in) {
        Names names = module.names(in.file());
        String within = in.type().qualifiedName();
        return new WrittenType(
                names.qualified(written.name(), within),
                written.arguments().stream()
                        .map(each -> names.qualified(each, within))
                        .toList());
    }

    /** The type of {@code this}. */
    public static WrittenType itself(Known in) {
        return new WrittenType(
                in.type().qualifiedName(),
                in.type().parameters().stream().map(TypeParameter::name).toList());
    }

    /**
     * Returns the type arguments of the {@code wanted} supertype of a qualified type: an empty list if it is raw, and
     * nothing if there is no such supertype.
     */
    public Optional<List<String>> argumentsOf(WrittenType type, Scope scope, Predicate<String> wanted) {
        Deque<WrittenType> rest = new ArrayDeque<>(List.of(type));
        for (int i = 0; i < MAX_STEPS && !rest.isEmpty(); i++) {
            WrittenType next = rest.removeFirst();
            Optional<Known> known = module.signature(next.name());
            if (wanted.test(next.name())) {
                return Optional.of(next.arguments());
            }
            if (known.isPresent()) {
                known.get().type().supertypes().stream()
                        .map(each -> filledIn(qualified(each, known.get()), known.get(), next.arguments()))
                        .forEach(rest::addLast);
            } else {
                variable(next.name(), scope).ifPresent(found -> rest.addAll(bounds(found)));
            }
        }
        return Optional.empty();
    }

    /** The type of a field as the class sees it that uses it as its own. */
    public Seen ofField(KnownField field, Scope here) {
        WrittenType type = new WrittenType(field.field().type(), field.field().arguments());
        return ofMember(type, new Scope(field.in(), Optional.empty()), itself(here.in()), here);
    }

    /** Returns the type of a field or result as a member of {@code holder}, which may bind its type variables. */
    public Seen ofMember(WrittenType written, Scope declared, WrittenType holder, Scope here) {
        Known in = declared.in();
        WrittenType type = qualified(written, in);
        String owner = in.type().qualifiedName();
        return Optional.of(holder)
                .filter(each -> !each.name().equals(owner))
                .flatMap(each -> argumentsOf(each, here, owner::equals))
                .map(arguments -> new Seen(filledIn(type, in, arguments), here))
                .orElseGet(() -> new Seen(type, declared));
    }

    /** Substitutes arguments for the type variables of a class. */
    public WrittenType filledIn(WrittenType type, Known in, List<String> arguments) {
        List<TypeParameter> variables = in.type().parameters();
        WrittenType at = type;
        for (int step = 0; step < variables.size(); step++) {
            int variable = indexOf(at.name(), variables);
            if (variable < 0) {
                break;
            }
            // Nested type arguments are not recorded, but the variable's bound repeats them.
            Optional<String> argument = at(arguments, variable);
            boolean says = argument.flatMap(module::type).isPresent()
                    || argument.flatMap(module::signature)
                            .filter(each -> each.type().parameters().isEmpty())
                            .isPresent()
                    || variables.get(variable).bounds().isEmpty();
            if (says) {
                return new WrittenType(argument.orElse(Names.OBJECT), List.of());
            }
            at = qualified(variables.get(variable).bounds().get(0), in);
        }
        return new WrittenType(
                at.name(),
                at.arguments().stream()
                        .map(each -> indexOf(each, variables) < 0
                                ? each
                                : at(arguments, indexOf(each, variables)).orElse(WrittenType.ANY))
                        .toList());
    }

    /**
     * The types that a name may stand for: itself, if it is no variable.
     *
     * @return {@link Names#OBJECT} among them if it may be any
     */
    public Set<String> possibleTypes(String name, Scope scope) {
        record Asked(String name, Scope scope) {}
        Set<String> found = new LinkedHashSet<>();
        Set<String> asked = new HashSet<>();
        Deque<Asked> rest = new ArrayDeque<>(List.of(new Asked(name, scope)));
        while (!rest.isEmpty() && asked.size() < MAX_STEPS) {
            Asked next = rest.removeFirst();
            Optional<Declared> variable = variable(next.name(), next.scope());
            String where = next.scope().in().type().qualifiedName();
            if (!asked.add(next.name() + "@" + where)) {
                continue;
            }
            if (next.name().equals(WrittenType.ANY)) {
                found.add(Names.OBJECT);
            } else if (variable.isEmpty()) {
                found.add(next.name());
            } else {
                List<Given> subclasses = ofSubclasses(variable.get());
                subclasses.forEach(each ->
                        rest.add(new Asked(each.arguments().get(0), new Scope(each.subclass(), Optional.empty()))));
                if (subclasses.isEmpty()) {
                    bounds(variable.get())
                            .forEach(bound -> rest.add(
                                    new Asked(bound.name(), variable.get().by())));
                }
            }
        }
        return found;
    }

    /** The type that a compiler takes a variable for: the first that it must extend. */
    public String erased(String type, Scope scope) {
        if (type.indexOf('.') >= 0) {
            return type;
        }
        String at = type;
        for (int i = 0; i < MAX_STEPS; i++) {
            Optional<Declared> variable = variable(at, scope);
            if (variable.isEmpty()) {
                break;
            }
            at = bounds(variable.get()).get(0).name();
        }
        return at;
    }

    public boolean isVariable(String name, Scope scope) {
        return name.equals(WrittenType.ANY) || variable(name, scope).isPresent();
    }

    /** Returns the bounds of a variable; {@code Object} if it has none. */
    private List<WrittenType> bounds(Declared declared) {
        List<WrittenType> bounds = declared.variable().bounds();
        return bounds.isEmpty()
                ? List.of(new WrittenType(Names.OBJECT, List.of()))
                : bounds.stream()
                        .map(each -> qualified(each, declared.by().in()))
                        .toList();
    }

    private Optional<Declared> variable(String name, Scope scope) {
        Optional<TypeParameter> ofMethod = scope.method().flatMap(method -> named(name, method.variables()));
        if (ofMethod.isPresent()) {
            return Optional.of(new Declared(ofMethod.get(), scope));
        }
        Optional<Known> in = Optional.of(scope.in());
        while (in.isPresent()) {
            Optional<TypeParameter> ofClass = named(name, in.get().type().parameters());
            if (ofClass.isPresent()) {
                return Optional.of(new Declared(ofClass.get(), new Scope(in.get(), Optional.empty())));
            }
            String type = in.get().type().qualifiedName();
            in = module.type(Names.parent(type));
        }
        return Optional.empty();
    }

    private static Optional<TypeParameter> named(String name, List<TypeParameter> variables) {
        return variables.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns the arguments that subclasses pass for a variable; none if the class is also instantiated directly. */
    private List<Given> ofSubclasses(Declared declared) {
        TypeDeclaration type = declared.by().in().type();
        int index = declared.by().method().isPresent()
                ? -1
                : indexOf(declared.variable().name(), type.parameters());
        if (index < 0) {
            return List.of();
        }
        if (given.isEmpty()) {
            module.files().forEach(this::collect);
        }
        return made.contains(type.name())
                ? List.of()
                : given.getOrDefault(type.qualifiedName(), List.of()).stream()
                        .map(each -> new Given(
                                each.subclass(),
                                List.of(at(each.arguments(), index).orElse(WrittenType.ANY))))
                        .toList();
    }

    private void collect(SourceFile file) {
        file.types().forEach(type -> collect(new Known(file, type)));
        Trees.forEachExpression(file, each -> {
            if (each instanceof Expression.New object) {
                made.add(Names.simple(object.type()));
            }
        });
    }

    private void collect(Known subclass) {
        for (WrittenType each : subclass.type().supertypes()) {
            WrittenType supertype = qualified(each, subclass);
            given.computeIfAbsent(supertype.name(), type -> new ArrayList<>())
                    .add(new Given(subclass, supertype.arguments()));
        }
        subclass.type().types().forEach(inner -> collect(new Known(subclass.file(), inner)));
    }

    private static int indexOf(String name, List<TypeParameter> variables) {
        return IntStream.range(0, variables.size())
                .filter(i -> variables.get(i).name().equals(name))
                .findFirst()
                .orElse(-1);
    }

    private static Optional<String> at(List<String> arguments, int index) {
        return index < arguments.size() ? Optional.of(arguments.get(index)) : Optional.empty();
    }
}
