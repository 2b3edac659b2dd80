package dev.fencing.java.program.types;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Traces an object back to the {@code new} expressions that can create it, through variables, private fields and
 * parameters, and results.
 */
public record Creations(ProgramIndex module) {
    /** Returns the creations, if they are all known and all of exactly this class. */
    public Optional<List<Mention>> of(Mention object, Known type) {
        List<Mention> found = new ArrayList<>();
        Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Mention> pending = new ArrayDeque<>(List.of(object)); !pending.isEmpty(); ) {
            Mention next = pending.pop();
            Budget.spend(50);
            if (!visited.add(next.at()) || Trees.isLiteral(next.at(), "null")) {
                continue;
            } else if (next.at() instanceof Expression.New created
                    && created.body().isEmpty()
                    && module.qualified(created.type(), next.member().in())
                            .equals(type.type().qualifiedName())) {
                found.add(next);
                continue;
            }
            List<Mention> sources = sources(next);
            if (sources.isEmpty()) {
                return Optional.empty();
            }
            pending.addAll(sources);
        }
        return Optional.of(found);
    }

    /** Returns the expressions that an expression takes its value from; none if they are not all known. */
    private List<Mention> sources(Mention value) {
        BodyTypes types = BodyTypes.in(module, value.member());
        BodySyntax syntax = types.syntax();
        List<Expression> same = syntax.sources().of(value.at());
        if (!same.isEmpty()) {
            return same.stream().map(each -> new Mention(value.member(), each)).toList();
        } else if (value.at() instanceof Expression.Call call) {
            return types.callees().unambiguous(call).map(this::results).orElse(List.of());
        }
        Optional<LocalVariable> variable = syntax.variable(value.at());
        if (variable.isEmpty()) {
            return types.ownField(value.at()).filter(Creations::isOwn).isPresent()
                    ? new Usages(module).definitions(value).toList()
                    : List.of();
        }
        int parameter = BodySyntax.position(
                value.member().method().parameters(), variable.get().declaration());
        return parameter < 0 || syntax.isReassigned(value.at()) ? List.of() : arguments(value.member(), parameter);
    }

    /**
     * Whether only the code of its class gives a field its values. An annotation may inject one or generate a setter.
     */
    private static boolean isOwn(KnownField known) {
        Field field = known.field();
        return (field.isFinal() && field.initializer().isPresent())
                || (field.isPrivate()
                        && field.annotations().isEmpty()
                        && known.in().type().annotations().isEmpty());
    }

    /** All callers of a private method are known. */
    private List<Mention> arguments(Member method, int parameter) {
        if (!method.method().isPrivate() || method.isConstructor()) {
            return List.of();
        }
        List<Mention> arguments = new ArrayList<>();
        for (Mention use : module.mentions()
                .find(method.method().name(), method.in().file())
                .toList()) {
            if (use.at() instanceof Expression.Reference) {
                return List.of();
            } else if (use.at() instanceof Expression.Call call
                    && MethodLookup.takes(method.method(), call.arguments().size())
                    && parameter < call.arguments().size()) {
                arguments.add(new Mention(use.member(), call.arguments().get(parameter)));
            }
        }
        return arguments;
    }

    private List<Mention> results(Callee callee) {
        Optional<Member> declared = module.methods().signature(callee).filter(each -> !each.isCompiled());
        if (declared.isEmpty()) {
            return List.of();
        }
        List<Member> targets = new ArrayList<>(module.implementations().of(callee));
        declared.filter(Member::hasBody).ifPresent(targets::add);
        return targets.stream()
                .flatMap(target -> BodyTypes.in(module, target).syntax().results(target.method()).stream()
                        .map(result -> new Mention(target, result)))
                .toList();
    }
}
