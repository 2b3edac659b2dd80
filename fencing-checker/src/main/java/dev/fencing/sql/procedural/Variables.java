package dev.fencing.sql.procedural;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.TokenCursor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Classifies the names in procedural code by whether they hold the value of a parameter, and so may be the caller's
 * epoch. Names are spelled as {@link Tokens#nameOf} returns them.
 *
 * @param tokens parameters that the code never assigns, and variables that it assigns once, from a parameter or
 *     placeholder
 * @param others variables and parameters that hold something else
 * @param overwritten the parameters that the code assigns; they may hold the caller's value or the assigned one
 * @param bound for the parameters of dynamic SQL, the name of the epoch that the executing code binds to each
 * @param values the expression assigned to each variable that is assigned only once
 * @param counters maps each variable that holds the new value of a table's counter to the name of the table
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

    /** Creates the variables of code that has no bound parameters. */
    public Variables(Set<String> tokens, Set<String> others, Set<String> overwritten) {
        this(tokens, others, overwritten, Map.of(), Map.of(), Map.of());
    }

    /**
     * Returns the variables for the parameters of dynamic SQL.
     *
     * @param bound maps each parameter that holds an epoch to that epoch's name in the executing code
     * @param others the parameters that hold no epoch
     */
    public static Variables bound(Map<String, String> bound, Set<String> others) {
        return new Variables(Set.of(), others, Set.of(), bound, Map.of(), Map.of());
    }

    /** Classifies the variables of a routine or block that has the given parameters. */
    public static Variables in(Tokens code, Set<String> parameters) {
        return VariableParser.parse(code, parameters, true).variables();
    }

    /** Returns the variables that only one statement of the code gives a value other than NULL. */
    public static Set<String> assignedOnce(Tokens code) {
        return VariableParser.parse(code, Set.of(), true).assignedOnce();
    }

    /** Classifies the variables of a batch, where every variable has the form {@code @name}. */
    public static Variables inBatch(Tokens batch) {
        return VariableParser.parse(batch, Set.of(), false).variables();
    }

    /** Returns the assignments of a batch, where every variable has the form {@code @name}. */
    public static AssignedValues valuesInBatch(Tokens batch) {
        return valuesIn(batch, false);
    }

    /** Returns the assignments of a routine or block. */
    public static AssignedValues valuesIn(Tokens code) {
        return valuesIn(code, true);
    }

    private static AssignedValues valuesIn(Tokens code, boolean bareNames) {
        return VariableParser.parse(code, Set.of(), bareNames).values();
    }

    /** Merges in the variables of an inner scope, which take precedence over these. */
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

    /** Returns a copy in which the counters of the given claim tables count as epochs. */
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

    /** Returns the expression that the variable holds, if it is known. */
    public Optional<Tokens> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /**
     * Returns whether the expression is a parameter, a placeholder or a variable that holds one, with or without a
     * cast.
     */
    public boolean holdToken(Tokens expression) {
        return token(expression).isPresent();
    }

    /**
     * Returns the name of the parameter, placeholder or variable that the expression consists of, if it holds an epoch.
     */
    public Optional<String> token(Tokens expression) {
        return tokenIn(expression)
                .filter(only -> {
                    String name = expression.nameOf(only);
                    return only.kind() == TokenKind.STRING
                            || (only.kind() == TokenKind.PARAMETER && !others.contains(name))
                            || (only.isName() && tokens.contains(name));
                })
                .map(expression::nameOf);
    }

    /**
     * Returns the single token that remains after removing parentheses and casts from an expression. For
     * {@code current_setting('fencing.epoch')}, returns the string.
     */
    public static Optional<Token> tokenIn(Tokens expression) {
        TokenCursor code = TokenCursor.of(expression);
        int from = 0;
        int to = code.size();
        for (int layers = 0; layers < 8 && to - from > 1; layers++) {
            int cast = lastCast(code, from, to);
            if (cast > from) {
                to = cast;
            } else if (code.is(from + 1, "[") && code.closing(from + 1) == to - 1) {
                // An array element counts as the array variable.
                to = from + 1;
            } else if (code.is(from, "(") && code.is(to - 1, ")")) {
                from++;
                to--;
            } else if (code.is(from, "CAST") && code.is(from + 1, "(")) {
                from += 2;
                to = code.find(from, to, "AS");
            } else if (code.is(from, "NULLIF") && code.is(from + 1, "(") && code.is(to - 1, ")")) {
                // NULLIF returns its first argument or NULL, and a comparison with NULL matches no row.
                from += 2;
                to = code.find(from, to, ",");
            } else {
                boolean setting = code.is(from, "current_setting")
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

    private static int lastCast(TokenCursor code, int from, int to) {
        for (int i = to - 2; i > from && i > to - 8; i--) {
            if (code.is(i, "::")) {
                return i;
            }
        }
        return -1;
    }
}
