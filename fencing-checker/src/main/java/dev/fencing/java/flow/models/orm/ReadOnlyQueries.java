package dev.fencing.java.flow.models.orm;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Persistence;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.Optional;

/**
 * Recognises a JPQL or HQL query that cannot write, whatever its text, because it never reaches {@code executeUpdate}.
 */
public record ReadOnlyQueries(ProgramIndex module) {
    private record Use(BodyTypes in, Expression query) {}

    /**
     * Whether the query object that {@code created} returns is only configured and read, as with {@code setParameter}
     * and {@code getResultList}. The object is followed into private methods.
     */
    public boolean isOne(BodyTypes types, Expression.Call created) {
        Worklist<Use> pending = Worklist.byIdentity(new Use(types, created), Use::query);
        for (Use use : pending) {
            Optional<List<Use>> next = next(use);
            if (next.isEmpty()) {
                return false;
            }
            next.get().forEach(pending::add);
        }
        return true;
    }

    /**
     * Returns the next uses of the query object, such as the next call in a chain or the uses of a variable that it
     * initialises. Returns nothing if the query escapes or may be executed as a write.
     */
    private Optional<List<Use>> next(Use use) {
        BodySyntax syntax = use.in().syntax();
        Optional<Expression.Call> consumer = syntax.consumer(use.query());
        if (consumer.isPresent()) {
            return passed(use, consumer.get());
        } else if (syntax.parent(use.query()).orElse(null) instanceof Expression.Call call) {
            if (Persistence.readsRows(call.name())) {
                return Optional.of(List.of());
            }
            return Persistence.configures(call.name())
                    ? Optional.of(List.of(new Use(use.in(), call)))
                    : Optional.empty();
        }
        return syntax.isUsed(use.query())
                ? syntax.initialized(use.query()).map(local -> uses(use.in(), local))
                : Optional.of(List.of());
    }

    private Optional<List<Use>> passed(Use use, Expression.Call call) {
        int position = BodySyntax.position(call.arguments(), use.query());
        return use.in()
                .callees()
                .unambiguous(call)
                .flatMap(module.methods()::signature)
                .filter(helper -> helper.method().isPrivate() && !helper.isCompiled())
                .filter(helper -> position < helper.method().parameters().size())
                .map(helper -> parameter(helper, position));
    }

    private List<Use> parameter(Member helper, int position) {
        return uses(BodyTypes.in(module, helper), helper.method().parameters().get(position));
    }

    private static List<Use> uses(BodyTypes in, Object declaration) {
        return in.syntax().uses(declaration).stream()
                .map(each -> new Use(in, each))
                .toList();
    }
}
