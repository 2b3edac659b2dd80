package dev.fencing.java.program.heuristics;

import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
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
        return table.map(i -> decorated(((Value.Text) values.get(i)).text(), call));
    }

    /** Keeps a name that is a parameter of the calling method, so that it is filled in at the call sites. */
    public Optional<Value> ofParameter(Expression.Call call, BodyTypes types, List<Value> values) {
        return values.size() == 1
                        && values.get(0) instanceof Value.Plain plain
                        && plain.parameter().isPresent()
                        && isOfTable(call.name())
                        && types.hasType(call.arguments().get(0), Names::isTextType)
                        && isUsedAsName(call, types)
                ? Optional.of(decorated(new TextExpression.Hole(call.span().start(), plain.parameter()), call))
                : Optional.empty();
    }

    private static Value decorated(TextExpression name, Expression.Call call) {
        return new Value.Text(new TextExpression.Choice(
                name, TextExpression.hole(call.span().start()).then(name)));
    }

    /** A method such as {@code sqlForTable(name)} returns a whole statement, which must stay unknown. */
    private static boolean isUsedAsName(Expression value, BodyTypes types) {
        BodySyntax syntax = types.syntax();
        return syntax.initialized(value).map(syntax::uses).orElse(List.of(value)).stream()
                .allMatch(use -> (syntax.container(use).orElse(null) instanceof Expression.Concatenation whole
                                && BodySyntax.position(whole.parts(), use) > 0)
                        || syntax.consumer(use).stream()
                                .flatMap(call -> types.callees().operations(call).stream())
                                .anyMatch(Operation.ReturnsName.class::isInstance));
    }

    private static boolean isName(Value value) {
        return value.string().filter(NAME.asMatchPredicate()).isPresent();
    }

    private static boolean isOfTable(String name) {
        return name.toLowerCase(Locale.ROOT).contains("table");
    }
}
