package dev.fencing.java.values;

import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the form of an index reveals when its value is unknown. Loop variables and sizes are assumed not to be negative.
 */
public final class Indexes {

    private Indexes() {}

    /** Returns 2 for {@code i + 2}. */
    public static int lowest(Expression index) {
        return terms(index)
                .mapToInt(term -> term instanceof Expression.Value literal
                                && literal.asWritten().matches("\\d{1,5}")
                        ? Integer.parseInt(literal.asWritten())
                        : 0)
                .sum();
    }

    /** Whether the index has the form {@code list.size() + 2}. */
    public static boolean followsList(Expression index) {
        List<Expression> variable =
                terms(index).filter(term -> !(term instanceof Expression.Value)).toList();
        return variable.size() == 1
                && ((variable.get(0) instanceof Expression.Call call
                                && call.name().equals("size"))
                        || (variable.get(0) instanceof Expression.Select select
                                && select.name().equals("length")));
    }

    private static Stream<Expression> terms(Expression index) {
        return index instanceof Expression.Concatenation sum ? sum.parts().stream() : Stream.of(index);
    }
}
