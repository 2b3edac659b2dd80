package dev.fencing.code.types;

import dev.fencing.budget.Budget;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.Callee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Traces an object back to the {@code new} expressions that can create it, through local variables and results. */
public record Creations(ProgramIndex module) {
    /** Returns the creations, if they are all known and all of exactly this class. */
    public Optional<List<Mention>> of(Mention object, Known type) {
        List<Mention> found = new ArrayList<>();
        Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Mention> pending = new ArrayDeque<>(List.of(object)); !pending.isEmpty(); ) {
            Mention next = pending.pop();
            Budget.spend(50);
            if (!visited.add(next.at())) {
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
        if (value.at() instanceof Expression.Conditional choice) {
            return List.of(
                    new Mention(value.member(), choice.whenTrue()), new Mention(value.member(), choice.whenFalse()));
        } else if (value.at() instanceof Expression.Call call) {
            return types.callees()
                    .of(call)
                    .filter(callee ->
                            types.callees().rivals(call, callee).findAny().isEmpty())
                    .map(this::results)
                    .orElse(List.of());
        }
        return syntax.initialValue(value.at()).filter(any -> !syntax.isReassigned(value.at())).stream()
                .map(initial -> new Mention(value.member(), initial))
                .toList();
    }

    private List<Mention> results(Callee callee) {
        Optional<Member> declared = module.methods().signature(callee).filter(each -> !each.isCompiled());
        if (declared.isEmpty()) {
            return List.of();
        }
        List<Member> targets = new ArrayList<>(module.implementations().of(callee));
        declared.filter(each -> each.method().body().isPresent()).ifPresent(targets::add);
        return targets.stream()
                .flatMap(target -> BodyTypes.in(module, target).syntax().results(target.method()).stream()
                        .map(result -> new Mention(target, result)))
                .toList();
    }
}
