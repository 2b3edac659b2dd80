package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.Formats;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Evaluates a loop that fills the placeholders of a string from a known map, in which each iteration is {@code text =
 * text.replace("${" + entry.getKey() + "}", entry.getValue())}.
 */
record ReplacementLoops(MethodState body) {
    /** Assigns the result of all iterations, and returns whether the loop has that form. */
    boolean apply(Statement.Loop loop) {
        Optional<Entries> words = loop.over().flatMap(this::entries);
        List<Statement> steps =
                loop.body() instanceof Statement.Block block ? block.statements() : List.of(loop.body());
        if (words.isEmpty()
                || steps.size() != 1
                || !(steps.get(0) instanceof Statement.Run run
                        && run.expression() instanceof Expression.Assignment assignment
                        && assignment.operator().equals("=")
                        && assignment.value() instanceof Expression.Call replace
                        && replace.name().equals("replace")
                        && replace.arguments().size() == 2
                        && replace.arguments().get(0) instanceof Expression.Concatenation placeholder
                        && placeholder.parts().size() == 3
                        && placeholder.parts().get(0) instanceof Expression.Text open
                        && isOfEntry(placeholder.parts().get(1), "getKey", loop)
                        && placeholder.parts().get(2) instanceof Expression.Text close
                        && isOfEntry(replace.arguments().get(1), "getValue", loop))) {
            return false;
        }
        Optional<Variable> target = body.variables()
                .find(assignment.target())
                .filter(each ->
                        replace.receiver().flatMap(body.variables()::find).equals(Optional.of(each)));
        String prefix = open.text().text();
        String suffix = close.text().text();
        if (!(target.map(Variable::value).orElse(null) instanceof Value.Text pattern)
                || suffix.isEmpty()
                || dependsOnOrder(words.get(), prefix)) {
            return false;
        }
        TextExpression text = pattern.text();
        int at = body.seen(replace.span()).start();
        for (Map.Entry<String, TextExpression> word : words.get().texts().entrySet()) {
            Budget.spend(50);
            text = Formats.replace(text, prefix + word.getKey() + suffix, word.getValue(), at);
        }
        target.orElseThrow().set(new Value.Text(text));
        return true;
    }

    /** Returns the map in {@code map.entrySet()} if all of its keys and strings are known. */
    private Optional<Entries> entries(Expression over) {
        return over instanceof Expression.Call call
                        && call.name().equals("entrySet")
                        && call.receiver().map(body.variables()::valueOf).orElse(null) instanceof Value.Named map
                ? Optional.of(map.entries())
                        .filter(entries -> !entries.isOpen()
                                && entries.all().keySet().stream()
                                        .allMatch(key -> entries.isDefinite(key)
                                                && entries.texts().containsKey(key)))
                : Optional.empty();
    }

    private boolean isOfEntry(Expression expression, String method, Statement.Loop loop) {
        return expression instanceof Expression.Call call
                && call.name().equals(method)
                && call.receiver()
                        .filter(entry -> BodySyntax.position(
                                        body.syntax().uses(loop.before().get(0)), entry)
                                >= 0)
                        .isPresent();
    }

    /** A value that holds a placeholder is filled in only if its entry comes first. */
    private static boolean dependsOnOrder(Entries words, String prefix) {
        return words.texts().values().stream().flatMap(Expansion::strings).anyMatch(each -> each.contains(prefix));
    }
}
