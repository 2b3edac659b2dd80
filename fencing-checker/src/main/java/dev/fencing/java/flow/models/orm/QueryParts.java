package dev.fencing.java.flow.models.orm;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Locale;
import java.util.Optional;

/**
 * Completes the shortened queries that Panache accepts. For example, {@code stocks.update("quantity = 0 where sku =
 * ?1", sku)} runs {@code UPDATE Stock SET quantity = 0 where sku = ?1}.
 */
public record QueryParts(MethodState body, Evaluator evaluator) {

    /** Returns the complete query for the first argument of a call. */
    public Optional<TextExpression> whole(Expression.Call call, Verb verb) {
        Expression part = call.arguments().get(0);
        if (!(evaluator.read(part) instanceof Value.Text text)) {
            return Optional.empty();
        }
        return entity(call)
                .map(entity -> TextExpression.literal(
                                beginning(verb, entity.name(), text),
                                part.span().start())
                        .then(text.text()));
    }

    /**
     * Returns the entity that a call writes: the entity of the repository that it is called on, or the receiver itself.
     */
    public Optional<Entity> entity(Expression.Call call) {
        StaticType receiver = body.callees().calledOn(call);
        return Entities.of(body.module())
                .ofRows(new Repositories(body.module())
                        .entity(receiver)
                        .filter(type -> !type.isVariable())
                        .orElse(receiver)
                        .name());
    }

    private static String beginning(Verb verb, String entity, Value.Text part) {
        String first = Expansion.only(part.text())
                .map(text -> text.strip().toLowerCase(Locale.ROOT).split("\\s", 2)[0])
                .orElse("");
        boolean updates = verb == Verb.UPDATE;
        return switch (first) {
            case "update", "delete" -> "";
            case "from" -> updates ? "UPDATE " : "DELETE ";
            case "set", "where" -> (updates ? "UPDATE " : "DELETE FROM ") + entity + " ";
            default -> updates ? "UPDATE " + entity + " SET " : "DELETE FROM " + entity + " WHERE ";
        };
    }
}
