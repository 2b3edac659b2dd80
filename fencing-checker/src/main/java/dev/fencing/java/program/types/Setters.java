package dev.fencing.java.program.types;

import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the values that a field of any object of a class receives after its constructor. */
public record Setters(ProgramIndex module) {

    private record Cache(Map<String, Optional<List<Mention>>> byField) {}

    /** Returns the arguments of all calls of the field's setters; nothing if the field can change in another way. */
    public Optional<List<Mention>> arguments(KnownField field) {
        return module.shared(Cache.class, "", () -> new Cache(new HashMap<>()))
                .byField()
                .computeIfAbsent(field.qualifiedName(), name -> find(field));
    }

    /** Whether the field is null after the constructor without parameters. */
    public boolean startsEmpty(KnownField field) {
        return field.field().initializer().isEmpty()
                && field.in().type().initializers().isEmpty()
                && module.methods().of(field.in(), BodySyntax.CONSTRUCTOR).stream()
                        .filter(constructor -> constructor.parameters().isEmpty())
                        .allMatch(constructor -> Trees.find(constructor, Expression.class)
                                .findAny()
                                .isEmpty());
    }

    private Optional<List<Mention>> find(KnownField field) {
        String name = field.field().name();
        Set<String> setters = new TreeSet<>();
        if (!field.field().isFinal()) {
            // An annotation may generate either of these.
            setters.addAll(List.of(name, "set" + Names.capitalize(name)));
        }
        for (Mention write : new Usages(module).writes(field)) {
            Method method = write.member().method();
            if (!write.member().in().isSame(field.in())) {
                return Optional.empty();
            } else if (!method.name().equals(BodySyntax.CONSTRUCTOR)) {
                if (!storesParameter(write)) {
                    return Optional.empty();
                }
                setters.add(method.name());
            }
        }
        List<Mention> arguments = new ArrayList<>();
        for (Mention use : setters.stream().flatMap(module.mentions()::find).toList()) {
            if (use.at() instanceof Expression.Call call && call.arguments().size() == 1 && mayBeOn(use, field)) {
                arguments.add(new Mention(use.member(), call.arguments().get(0)));
            } else if (use.at() instanceof Expression.Reference && mayBeOn(use, field)) {
                return Optional.empty();
            }
        }
        return Optional.of(List.copyOf(arguments));
    }

    private boolean storesParameter(Mention write) {
        Method method = write.member().method();
        return write.at() instanceof Expression.Assignment assignment
                && assignment.operator().equals("=")
                && method.parameters().size() == 1
                && assignment.value() instanceof Expression.Name value
                && value.name().equals(method.parameters().get(0).name())
                && !BodyTypes.in(module, write.member()).syntax().isReassigned(value);
    }

    /** Whether the receiver of a call or method reference may be an object with the field. */
    private boolean mayBeOn(Mention use, KnownField field) {
        BodyTypes types = BodyTypes.in(module, use.member());
        String holder = field.in().type().qualifiedName();
        List<String> owners = types.owners(types.syntax().asCall(use.at()));
        return owners.isEmpty() || owners.stream().anyMatch(owner -> module.areRelated(holder, owner));
    }
}
