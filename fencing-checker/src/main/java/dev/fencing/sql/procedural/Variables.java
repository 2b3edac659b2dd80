package dev.fencing.sql.procedural;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which names in a piece of procedural code stand for a parameter's value.
 *
 * @param tokens parameters that the code never assigns, and variables that it assigns once, from a parameter or
 *     placeholder; as {@link Tokens#nameOf} has them
 * @param others variables and parameters that hold something else
 * @param overwritten the parameters among them: what they hold may be the caller's, or what the code assigns
 * @param bound for parameters of a text that other code runs, the token there that is bound to them
 * @param values the expression whose value a variable holds, if the code assigns it no other
 * @param counters the variables that hold the new value of a table's counter, each with the name of the table
 */
public record Variables(
        Set<String> tokens,
        Set<String> others,
        Set<String> overwritten,
        Map<String, String> bound,
        Map<String, Tokens> values,
        Map<String, String> counters) {

    public static final Variables NONE = new Variables(Set.of(), Set.of(), Set.of());

    public Variables {
        tokens = Set.copyOf(tokens);
        others = Set.copyOf(others);
        overwritten = Set.copyOf(overwritten);
        bound = Map.copyOf(bound);
        values = Map.copyOf(values);
        counters = Map.copyOf(counters);
    }

    /** The names in code that is bound by nobody else. */
    public Variables(Set<String> tokens, Set<String> others, Set<String> overwritten) {
        this(tokens, others, overwritten, Map.of(), Map.of(), Map.of());
    }

    /**
     * The parameters of a text that other code runs.
     *
     * @param bound the token there that each of them holds
     * @param others those that hold none
     */
    public static Variables bound(Map<String, String> bound, Set<String> others) {
        return new Variables(Set.of(), others, Set.of(), bound, Map.of(), Map.of());
    }

    /** What the code says of its variables; {@code parameters} are the names that hold parameters to begin with. */
    public static Variables in(Tokens code, Set<String> parameters) {
        return VariableParser.read(code, parameters, true).variables();
    }

    /** Returns the variables that only one statement of the code gives a value other than NULL. */
    public static Set<String> assignedOnce(Tokens code) {
        return VariableParser.read(code, Set.of(), true).assignedOnce();
    }

    /** What a batch says of its variables, which all have marks ({@code @name}). */
    public static Variables inBatch(Tokens batch) {
        return VariableParser.read(batch, Set.of(), false).variables();
    }

    /** What a batch assigns to its variables, which all have marks. */
    public static AssignedValues valuesInBatch(Tokens batch) {
        return valuesIn(batch, false);
    }

    /** What the code assigns to its variables. */
    public static AssignedValues valuesIn(Tokens code) {
        return valuesIn(code, true);
    }

    private static AssignedValues valuesIn(Tokens code, boolean words) {
        return VariableParser.read(code, Set.of(), words).values();
    }

    /** Both; a name that either knows to hold something else does. */
    public Variables and(Variables inner) {
        Set<String> allOthers = new HashSet<>(others);
        allOthers.removeAll(inner.tokens);
        allOthers.addAll(inner.others);
        Set<String> allTokens = new HashSet<>(tokens);
        allTokens.addAll(inner.tokens);
        allTokens.removeAll(allOthers);
        Set<String> allOverwritten = new HashSet<>(overwritten);
        allOverwritten.addAll(inner.overwritten);
        Map<String, String> allBound = new HashMap<>(bound);
        allBound.putAll(inner.bound);
        Map<String, Tokens> allValues = new HashMap<>(values);
        allValues.keySet().removeAll(inner.tokens);
        allValues.keySet().removeAll(inner.others);
        allValues.putAll(inner.values);
        Map<String, String> allCounters = new HashMap<>(counters);
        allCounters.keySet().removeAll(inner.tokens);
        allCounters.keySet().removeAll(inner.others);
        allCounters.putAll(inner.counters);
        return new Variables(allTokens, allOthers, allOverwritten, allBound, allValues, allCounters);
    }

    /** The same, where the counters of these tables are the epochs of claims. */
    public Variables claiming(Set<String> tables) {
        Set<String> claimed = new HashSet<>();
        counters.forEach((name, table) -> {
            if (tables.contains(table)) {
                claimed.add(name);
            }
        });
        if (claimed.isEmpty()) {
            return this;
        }
        Set<String> allTokens = new HashSet<>(tokens);
        allTokens.addAll(claimed);
        Set<String> allOthers = new HashSet<>(others);
        allOthers.removeAll(claimed);
        return new Variables(allTokens, allOthers, overwritten, bound, values, counters);
    }

    /** The expression whose value the name stands for, if that is known. */
    public Optional<Tokens> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Whether the expression is a parameter, a placeholder or a variable that holds one, bare or cast. */
    public boolean holdToken(Tokens expression) {
        return token(expression).isPresent();
    }

    /** The name of the parameter, placeholder or variable that the expression is, if it holds a token. */
    public Optional<String> token(Tokens expression) {
        return tokenIn(expression.list(), 0, expression.size())
                .filter(only -> {
                    String name = expression.nameOf(only);
                    return only.kind() == TokenKind.STRING
                            || (only.kind() == TokenKind.PARAMETER && !others.contains(name))
                            || (only.isName() && tokens.contains(name));
                })
                .map(expression::nameOf);
    }

    /**
     * The one token that the expression consists of, bare, in parentheses or cast; the string in
     * {@code current_setting('fencing.epoch')}.
     */
    public static Optional<Token> tokenIn(List<Token> code, int start, int end) {
        int from = start;
        int to = end;
        for (int layers = 0; layers < 8 && to - from > 1; layers++) {
            int cast = lastCast(code, from, to);
            if (cast > from) {
                to = cast;
            } else if (is(code, from + 1, "[") && closing(code, from + 1, to) == to - 1) {
                // An element of an array.
                to = from + 1;
            } else if (is(code, from, "(") && is(code, to - 1, ")")) {
                from++;
                to--;
            } else if (is(code, from, "CAST") && is(code, from + 1, "(")) {
                from += 2;
                to = find(code, from, to, "AS");
            } else if (is(code, from, "NULLIF") && is(code, from + 1, "(") && is(code, to - 1, ")")) {
                // The value itself, or NULL, which no row's epoch is less than.
                from += 2;
                to = find(code, from, to, ",");
            } else {
                boolean setting = is(code, from, "current_setting")
                        && from + 2 < to
                        && code.get(from + 2).kind() == TokenKind.STRING
                        && code.get(from + 2).value().equals("fencing.epoch");
                return setting ? Optional.of(code.get(from + 2)) : Optional.empty();
            }
        }
        return to - from == 1 && code.get(from).kind() != TokenKind.STRING
                ? Optional.of(code.get(from))
                : Optional.empty();
    }

    /** Where the mark or keyword stands outside parentheses; {@code to} if it does not. */
    private static int find(List<Token> code, int from, int to, String mark) {
        int depth = 0;
        for (int i = from; i < to; i++) {
            depth += is(code, i, "(") ? 1 : is(code, i, ")") ? -1 : 0;
            if (depth == 0 && is(code, i, mark)) {
                return i;
            }
        }
        return to;
    }

    /** Where the bracket at {@code open} closes; {@code to} if it does not. */
    private static int closing(List<Token> code, int open, int to) {
        int depth = 0;
        for (int i = open; i < to; i++) {
            depth += is(code, i, "[") ? 1 : is(code, i, "]") ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return to;
    }

    private static int lastCast(List<Token> code, int from, int to) {
        for (int i = to - 2; i > from && i > to - 8; i--) {
            if (is(code, i, "::")) {
                return i;
            }
        }
        return -1;
    }

    private static boolean is(List<Token> code, int i, String keyword) {
        return i >= 0 && i < code.size() && code.get(i).is(keyword);
    }
}
