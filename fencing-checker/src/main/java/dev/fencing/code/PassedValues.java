package dev.fencing.code;

import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.sql.Dialects;
import dev.fencing.sql.Lexer;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Binds the values that are passed behind a statement to whoever runs it, now or later: by their names, or in their
 * order if there are as many as the statement has parameters.
 */
final class PassedValues {

    private final Body body;
    private final ExpressionReader reader;
    private final List<Expression> arguments;
    private final List<Value> values = new ArrayList<>();
    private final Map<Integer, SqlUse> statements = new LinkedHashMap<>();

    /** Of a call or constructor with these arguments, none of which is read. */
    PassedValues(Body body, ExpressionReader reader, List<Expression> arguments) {
        this.body = body;
        this.reader = reader;
        this.arguments = arguments;
    }

    /**
     * The next argument was read.
     *
     * @param before how many uses of texts there were before that
     * @return the use of the text that it is, if it is one
     */
    Optional<SqlUse> add(Value value, int before) {
        Optional<SqlUse> statement = value instanceof Value.Text && body.uses().size() > before
                ? Optional.of(body.uses().get(body.uses().size() - 1))
                : Optional.empty();
        statement.ifPresent(use -> statements.put(values.size(), use));
        values.add(value);
        return statement;
    }

    /** What the arguments are that were read. */
    List<Value> values() {
        return Collections.unmodifiableList(values);
    }

    /** @param many whether the parameter at a place takes any number of arguments, as far as anybody knows */
    void bind(IntPredicate many) {
        statements.forEach((at, use) -> {
            if (at + 1 < values.size()) {
                bind(use, at + 1, many.test(at + 1));
            }
        });
    }

    private void bind(SqlUse use, int first, boolean many) {
        Value next = values.get(first);
        if (next instanceof Value.Named named) {
            use.bindAll(named.values());
        } else if (next instanceof Value.Sequence) {
            use.positions().addAll(next, body.seen(arguments.get(first).span()));
        } else if (next instanceof Value.Row row && takes(use, row.elements().size())) {
            row.elements()
                    .forEach(each -> use.positions()
                            .add(reader.bound(each, arguments.get(first).span())));
        } else if (many && takes(use, values.size() - first)) {
            for (int i = first; i < values.size(); i++) {
                use.positions().add(reader.bound(values.get(i), arguments.get(i).span()));
            }
        }
    }

    private static boolean takes(SqlUse use, int values) {
        return Expansion.of(use.text()).stream().map(Alternative::atUse).allMatch(text -> parameters(text) == values);
    }

    /** How many values a statement takes: one for each {@code ?}, and one for each name or number. */
    static int parameters(SqlText statement) {
        List<String> names = Lexer.tokens(statement, Dialects.detect(statement)).list().stream()
                .filter(token -> token.kind() == TokenKind.PARAMETER)
                .map(Token::value)
                .toList();
        return (int) names.stream().filter(String::isEmpty).count()
                + (int) names.stream()
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .count();
    }
}
