package dev.fencing.java.flow.evaluation;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the fields in which a later claim replaces that of a job which may still be running. */
public record SharedClaims(ProgramIndex module) {

    private static final Set<String> SETS = Set.of("set", "lazySet", "getAndSet", "compareAndSet");

    /** Returns a place where the claim in a field is replaced, other than while its object is set up. */
    public Optional<Member> replacedIn(KnownField known) {
        Field field = known.field();
        String type = module.typeOf(known);
        boolean reference = Names.simple(type).equals("AtomicReference")
                && field.arguments().size() == 1;
        if ((field.isFinal() && !reference)
                || !EpochFields.of(module)
                        .holdsClaim(
                                reference ? module.qualified(field.arguments().get(0), known.in()) : type)) {
            return Optional.empty();
        }
        return new Usages(module)
                .aliases(known)
                .filter(use -> !use.member().isConstructor() && isOnSharedObject(use))
                .filter(use -> stored(use).anyMatch(value -> !Trees.isLiteral(value, "null")))
                .map(Mention::member)
                .filter(member -> !isSetter(member)
                        || new Usages(module).calls(member).stream().anyMatch(this::isOnSharedObject))
                .findFirst();
    }

    /** Whether a field is a map of claims that outlives a job, so that a later claim can take the same key. */
    public boolean isRegistry(KnownField known) {
        Field field = known.field();
        if (field.arguments().size() != 2
                || !Containers.isKeyed(module.typeOf(known))
                || !new EpochObjects(module)
                        .carries(module.qualified(field.arguments().get(1), known.in()))) {
            return false;
        }
        boolean belongsToOneRun = !known.isStatic()
                && module.mentions()
                        .find(known.in().type().name())
                        .anyMatch(use -> use.at() instanceof Expression.New
                                && use.member().field().isEmpty()
                                && BodyTypes.in(module, use.member())
                                        .syntax()
                                        .initialized(use.at())
                                        .isPresent());
        return !belongsToOneRun && !known.in().isRecord();
    }

    /** Returns the values that are assigned to a field, or set in the reference that it holds. */
    private Stream<Expression> stored(Mention access) {
        BodySyntax syntax = BodyTypes.in(module, access.member()).syntax();
        if (syntax.change(access.at()).orElse(null) instanceof Expression.Assignment assignment) {
            return Stream.of(assignment.value());
        }
        return syntax.calls().stream()
                .filter(call -> SETS.contains(call.name())
                        && call.receiver().stream()
                                .anyMatch(each -> !Collections.disjoint(
                                        syntax.sources().ends(each),
                                        syntax.sources().ends(access.at()))))
                .flatMap(call -> call.arguments().stream().reduce((earlier, later) -> later).stream());
    }

    /** An object in a local variable, or one that a call has just returned, belongs to one job. */
    private boolean isOnSharedObject(Mention use) {
        BodyTypes types = BodyTypes.in(module, use.member());
        Expression object =
                use.at() instanceof Expression.Reference reference ? reference.target() : types.receiver(use.at());
        return (!Trees.nameOf(object).isEmpty()
                        && types.syntax().variable(object).isEmpty())
                || types.fieldBehind(object).isPresent();
    }

    /** Whether a method only stores its one parameter, and perhaps returns its object. */
    private static boolean isSetter(Member member) {
        Method method = member.method();
        return method.parameters().size() == 1
                && Trees.find(method, Expression.Call.class)
                        .allMatch(call -> call.name().equals("requireNonNull"));
    }
}
