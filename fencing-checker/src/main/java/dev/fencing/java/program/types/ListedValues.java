package dev.fencing.java.program.types;

import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the expression at a position of a list or array of bind values that one method fills and binds once. */
public record ListedValues(BodyTypes types) {

    public Optional<Expression> at(Expression bound, int position) {
        BodySyntax syntax = types.syntax();
        Expression taken = Trees.methodOf(syntax.inlined(bound)).equals("toArray") ? syntax.inlined(bound) : bound;
        Expression list = Trees.methodOf(taken).equals("toArray") ? types.receiver(taken) : taken;
        Expression made = syntax.initialValue(list).orElse(list);
        List<Expression> first = made instanceof Expression.New copy
                        && copy.body().isEmpty()
                        && copy.type().endsWith("List")
                ? copy.arguments().stream().map(syntax::inlined).toList()
                : List.of(made);
        List<Expression> known = new ArrayList<>();
        for (Expression each : first) {
            if (each instanceof Expression.Array array) {
                known.addAll(array.elements());
            } else if (each instanceof Expression.Call call
                    && types.type(call).isContainer()
                    && call.name().matches("of|asList")
                    && types.callees().receiverType(call).matches(".*(List|Arrays)")) {
                known.addAll(call.arguments());
            } else if (!(each instanceof Expression.Value || each instanceof Expression.Concatenation)) {
                return Optional.empty();
            }
        }
        // A position is known only up to the first element that may or may not be added.
        Optional<Object> block = syntax.initialized(made).flatMap(syntax::container);
        boolean isCertain = true;
        for (Expression use : syntax.usesOf(list)
                .filter(each -> !each.span().equals(list.span()))
                .sorted(Comparator.comparingInt(each -> each.span().start()))
                .toList()) {
            Expression.Call call = syntax.calledOn(use).orElse(null);
            if (call == null
                    || !call.name().matches("add|addAll")
                    || call.arguments().size() != 1) {
                return Optional.empty();
            }
            isCertain &= call.name().equals("add")
                    && call.span().end() < taken.span().start()
                    && syntax.container(call).flatMap(syntax::container).equals(block);
            if (isCertain) {
                known.add(call.arguments().get(0));
            }
        }
        return known.stream()
                .skip(position)
                .findFirst()
                .filter(value -> !new Repetition(types).repeats(bound, value, false));
    }
}
