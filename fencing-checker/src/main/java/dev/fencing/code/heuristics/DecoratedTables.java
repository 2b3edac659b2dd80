package dev.fencing.code.heuristics;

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
 * The table that a method gives when it puts a schema, a prefix or quotes around a name: {@code getTableName("stock")}.
 *
 * <p>What the method does is often beyond the sources. Its name or its parameter's then says that it takes a table.
 */
public record DecoratedTables(ProgramIndex module) {

    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\d_$]*");

    /** The name that a call is given, or that name behind a prefix; nothing if the call gives something else. */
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
        return table.map(values::get).map(value -> {
            TextExpression name = ((Value.Text) value).text();
            TextExpression prefix = TextExpression.hole(call.span().start());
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
