package dev.fencing.code.heuristics;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Value;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognises methods that add a schema, prefix or quotes to a table name, such as {@code getTableName("stock")}. They
 * often have no source, so the names of the method and its parameters decide.
 */
public record DecoratedTables(ProgramIndex module) {

    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\d_$]*");

    /** Returns the table name with an optional prefix, if the call decorates one. */
    public Optional<Value> of(Expression.Call call, Optional<Callee> callee, List<Value> values) {
        List<Integer> names = IntStream.range(0, values.size())
                .filter(i -> isName(values.get(i)))
                .boxed()
                .toList();
        Optional<Integer> table = names.stream()
                .filter(i -> callee.flatMap(taker -> module.parameter(taker, i))
                        .map(Parameter::name)
                        .filter(DecoratedTables::isOfTable)
                        .isPresent())
                .findFirst()
                .or(() -> names.size() == 1 && isOfTable(call.name()) ? Optional.of(names.get(0)) : Optional.empty());
        int at = call.span().start();
        // The name in a parameter is filled in at the call sites.
        Optional<TextExpression> parameter =
                values.size() == 1 && isOfTable(call.name()) && values.get(0) instanceof Value.Plain plain
                        ? plain.parameter()
                                .filter(any -> callee.flatMap(taker -> module.parameter(taker, 0))
                                        .filter(each -> Names.isTextType(each.type()))
                                        .isPresent())
                                .map(index -> new TextExpression.Hole(at, Optional.of(index)))
                        : Optional.empty();
        return table.map(i -> ((Value.Text) values.get(i)).text())
                .or(() -> parameter)
                .map(name -> {
                    TextExpression prefix = TextExpression.hole(at);
                    return new Value.Text(new TextExpression.Choice(name, prefix.then(name)));
                });
    }

    private static boolean isName(Value value) {
        return value instanceof Value.Text text
                && Expansion.only(text.text())
                        .filter(name -> NAME.matcher(name).matches())
                        .isPresent();
    }

    private static boolean isOfTable(String name) {
        return name.toLowerCase(Locale.ROOT).contains("table");
    }
}
