package dev.fencing.java.jobs.paths;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Tells from the name, arguments and result of an unknown method whether a call of it may write. */
final class WriteSigns {

    private static final Set<String> COUNTS =
            Set.of("int", "long", "int[]", "long[]", "java.lang.Integer", "java.lang.Long");

    private final ProgramIndex module;
    private final CallSubjects subjects;
    private final Map<String, Boolean> writingNames = new HashMap<>();
    private final Map<String, Boolean> passiveNames = new HashMap<>();

    WriteSigns(ProgramIndex module, CallSubjects subjects) {
        this.module = module;
        this.subjects = subjects;
    }

    boolean isPassive(TypedBody body, Expression.Call call) {
        return isAlwaysPassive(call.name())
                || (Conventions.registers(call.name()) && Conventions.isPassive(call.name()) && !takesRows(body, call));
    }

    boolean isAlwaysPassive(String name) {
        return passiveNames.computeIfAbsent(name, key -> Conventions.isPassive(name) && !Conventions.registers(name));
    }

    boolean namesWrite(String name) {
        return writingNames.computeIfAbsent(name, Conventions::namesWrite);
    }

    /**
     * Whatever its name, a call may write if it takes rows and is made for its effect, or if it returns an update
     * count.
     */
    boolean mayWrite(TypedBody body, Expression.Call call, String owner) {
        boolean creates = call.name().equals(BodySyntax.CONSTRUCTOR);
        if (namesWrite(call.name())
                || ((creates || isStatic(body, call, owner))
                        && namesWrite(Names.simple(owner))
                        && !module.isThrown(owner))) {
            return true;
        } else if (creates || call.name().equals("super")) {
            return false;
        }
        StaticType result = body.type(call);
        boolean counts = COUNTS.contains(result.name());
        boolean forEffect = result.name().equals("void") || !body.syntax().isUsed(call);
        if (takesRows(body, call)) {
            // A builder that takes a row as a value returns itself.
            return counts
                    || result.name().equals("boolean")
                    || !subjects.ofClass(result.name()).isEmpty()
                    || (forEffect && !module.isSubtype(body.owner(call), result.name()));
        }
        return (counts && !call.arguments().isEmpty())
                || (Conventions.creates(call.name())
                        && !subjects.ofClass(result.name()).isEmpty())
                || (Conventions.executes(call.name()) && (counts || forEffect))
                || (forEffect
                        && !Trees.isItself(body.receiver(call))
                        && !subjects.ofClass(body.owner(call)).isEmpty());
    }

    /** Whether a call names its class, or a static import does. */
    boolean isStatic(TypedBody body, Expression.Call call, String owner) {
        return call.receiver().isPresent()
                ? body.types().named(body.receiver(call)).isPresent()
                : !owner.isEmpty()
                        && body.types().callees().imported(call, true).isPresent();
    }

    /** Whether a call changes an object in memory, although it has a sign of a write. */
    boolean onlyChangesReceiver(TypedBody body, Expression.Call call, String owner) {
        return setsOption(body, call, owner)
                || changesAttribute(body, call, owner)
                // JPA removes rows only through modelled methods. The others edit an entity graph or a query.
                || (Conventions.isJpa(owner) && Containers.mutates(call.name()));
    }

    private boolean takesRows(TypedBody body, Expression.Call call) {
        return IntStream.range(0, call.arguments().size())
                .anyMatch(i -> subjects.isRow(body.type(call.arguments().get(i))) && !takesNamedValues(body, call, i));
    }

    /** A {@code Map<String, Object>} holds variables or bind values, even if one of them is an entity. */
    private boolean takesNamedValues(TypedBody body, Expression.Call call, int position) {
        return body.types()
                .callees()
                .of(call)
                .flatMap(module.methods()::signature)
                .map(method -> body.types().callees().parameter(method, position))
                .filter(type -> type.name().equals("java.util.Map")
                        && Names.isTextType(type.argument(0).name())
                        && type.element().equals(StaticType.of(Names.OBJECT)))
                .isPresent();
    }

    /** Whether a row is used as a map of its attributes and returns itself, as in {@code account.remove("secret")}. */
    private boolean changesAttribute(TypedBody body, Expression.Call call, String owner) {
        return Containers.mutates(call.name())
                && !isStatic(body, call, owner)
                && !call.arguments().isEmpty()
                && Names.isTextType(body.type(call.arguments().get(0)).name())
                && !subjects.ofClass(body.owner(call)).isEmpty()
                && body.type(call).name().equals(body.owner(call))
                && !takesRows(body, call);
    }

    /** Whether a builder is given a flag and returns itself, as in {@code saveState(false)}. */
    private boolean setsOption(TypedBody body, Expression.Call call, String owner) {
        return body.types()
                        .callees()
                        .of(call)
                        .map(each -> module.methods().parameters(each).stream()
                                .map(StaticType::name)
                                .toList())
                        .filter(List.of("boolean")::equals)
                        .isPresent()
                && body.type(call).name().equals(owner)
                && body.type(body.receiver(call)).name().equals(owner)
                && module.signature(owner).stream()
                        .anyMatch(in -> !module.methods().of(in, "build").isEmpty());
    }
}
