package dev.fencing.code.resolve;

import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the users of constants across the module. */
public final class ConstantUsers {

    private static final Set<String> ALL = Set.of("values", "valueOf");

    private final ProgramIndex module;
    private final Map<String, List<ReferencingMember>> users = new HashMap<>();

    ConstantUsers(ProgramIndex module) {
        this.module = module;
        for (SourceFile file : module.files()) {
            for (TypeDeclaration type : file.types()) {
                ReferencingMember.forEach(new Known(file, type), this::see);
            }
        }
    }

    /** Returns the users of a constant. Those of an enum constant include the users of {@code values()}. */
    public List<ReferencingMember> of(KnownField constant) {
        String type = constant.in().type().name();
        List<ReferencingMember> all =
                new ArrayList<>(users.getOrDefault(type + "." + constant.field().name(), List.of()));
        all.addAll(users.getOrDefault(type, List.of()));
        return all;
    }

    private void see(Expression expression, ReferencingMember user) {
        if (expression instanceof Expression.Select select) {
            named(select.target()).ifPresent(type -> add(type + "." + select.name(), user));
        } else if (expression instanceof Expression.Call call && ALL.contains(call.name())) {
            call.receiver().flatMap(ConstantUsers::named).ifPresent(type -> add(type, user));
        } else if (expression instanceof Expression.ClassLiteral literal) {
            add(Names.simple(literal.type()), user);
        } else if (expression instanceof Expression.Name name && isCapital(name.name())) {
            module.field(user.in().type().qualifiedName(), name.name())
                    .ifPresent(field -> add(field.in().type().name() + "." + name.name(), user));
            module.names(user.in().file())
                    .staticOwners(name.name())
                    .forEach(owner -> add(Names.simple(owner) + "." + name.name(), user));
        }
    }

    private void add(String what, ReferencingMember user) {
        users.computeIfAbsent(what, key -> new ArrayList<>()).add(user);
    }

    /** The simple name of a type that an expression may name. */
    private static Optional<String> named(Expression expression) {
        String name = expression instanceof Expression.Name simple
                ? simple.name()
                : expression instanceof Expression.Select select ? select.name() : "";
        return Optional.of(name).filter(ConstantUsers::isCapital);
    }

    private static boolean isCapital(String name) {
        return !name.isEmpty() && Character.isUpperCase(name.charAt(0));
    }
}
