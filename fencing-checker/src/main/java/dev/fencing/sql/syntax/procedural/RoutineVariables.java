package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Classifies the variables and parameters of procedural SQL by whether they may hold the caller's epoch. A name
 * qualifies if it holds the unchanged value of a parameter, as {@code v} does after {@code v := p_epoch}. Names are
 * spelled as {@link Tokens#nameOf} returns them.
 *
 * @param epochs the names that may hold the epoch: parameters that the code never assigns, and variables that it
 *     assigns once, from a parameter or placeholder
 * @param others variables and parameters that hold something else
 * @param overwritten the parameters that the code assigns; they may hold the caller's value or the assigned one
 * @param bound maps a parameter of dynamic SQL to the epoch variable that is bound to it, such as {@code $1} to
 *     {@code p_epoch} in {@code EXECUTE '… $1' USING p_epoch}
 * @param values the expression assigned to each variable that is assigned only once
 * @param counters for each variable that receives an incremented column, as in {@code SET epoch = epoch + 1 RETURNING
 *     epoch INTO v}, the name of the column's table
 */
public record RoutineVariables(
        Set<String> epochs,
        Set<String> others,
        Set<String> overwritten,
        Map<String, String> bound,
        Map<String, Tokens> values,
        Map<String, String> counters) {

    public static final RoutineVariables NONE = new RoutineVariables(Set.of(), Set.of(), Set.of());

    public RoutineVariables {
        epochs = Set.copyOf(epochs);
        others = Set.copyOf(others);
        overwritten = Set.copyOf(overwritten);
        bound = Map.copyOf(bound);
        values = Map.copyOf(values);
        counters = Map.copyOf(counters);
    }

    /** Creates an instance with empty {@code bound}, {@code values} and {@code counters} maps. */
    public RoutineVariables(Set<String> epochs, Set<String> others, Set<String> overwritten) {
        this(epochs, others, overwritten, Map.of(), Map.of(), Map.of());
    }

    /**
     * Classifies the parameters of dynamic SQL by what the executing code binds to them, as in {@code EXECUTE '… $1'
     * USING p_epoch}.
     *
     * @param bound maps each parameter that holds an epoch to that epoch's name in the executing code
     * @param others the parameters that hold no epoch
     */
    public static RoutineVariables bound(Map<String, String> bound, Set<String> others) {
        return new RoutineVariables(Set.of(), others, Set.of(), bound, Map.of(), Map.of());
    }

    /** Classifies the variables of a routine or block that has the given parameters. */
    public static RoutineVariables in(Tokens code, Set<String> parameters) {
        return VariableParser.parse(code, parameters, true).variables();
    }

    /** Returns the variables that the code assigns exactly once, not counting assignments of NULL. */
    public static Set<String> assignedOnce(Tokens code) {
        return VariableParser.parse(code, Set.of(), true).assignedOnce();
    }

    /** Classifies the variables of a batch, where every variable has the form {@code @name}. */
    public static RoutineVariables inBatch(Tokens batch) {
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

    /**
     * Returns these variables combined with those of a nested scope. A variable of the nested scope hides an outer
     * variable of the same name.
     */
    public RoutineVariables and(RoutineVariables inner) {
        Set<String> allOthers = new HashSet<>(others);
        allOthers.removeAll(inner.epochs);
        allOthers.addAll(inner.others);
        Set<String> allEpochs = new HashSet<>(epochs);
        allEpochs.addAll(inner.epochs);
        allEpochs.removeAll(allOthers);
        Set<String> allOverwritten = new HashSet<>(overwritten);
        allOverwritten.addAll(inner.overwritten);
        Map<String, String> allBound = new HashMap<>(bound);
        allBound.putAll(inner.bound);
        Map<String, Tokens> allValues = new HashMap<>(values);
        allValues.keySet().removeAll(inner.epochs);
        allValues.keySet().removeAll(inner.others);
        allValues.putAll(inner.values);
        Map<String, String> allCounters = new HashMap<>(counters);
        allCounters.keySet().removeAll(inner.epochs);
        allCounters.keySet().removeAll(inner.others);
        allCounters.putAll(inner.counters);
        return new RoutineVariables(allEpochs, allOthers, allOverwritten, allBound, allValues, allCounters);
    }

    /**
     * Returns a copy in which a variable also counts as an epoch if a claim on one of the given claim tables assigned
     * it, as in {@code UPDATE jobs SET epoch = epoch + 1 … RETURNING epoch INTO v}.
     */
    public RoutineVariables claiming(Set<String> tables) {
        Set<String> claimed = new HashSet<>();
        counters.forEach((name, table) -> {
            if (tables.contains(table)) {
                claimed.add(name);
            }
        });
        if (claimed.isEmpty()) {
            return this;
        }
        Set<String> allEpochs = new HashSet<>(epochs);
        allEpochs.addAll(claimed);
        Set<String> allOthers = new HashSet<>(others);
        allOthers.removeAll(claimed);
        return new RoutineVariables(allEpochs, allOthers, overwritten, bound, values, counters);
    }

    /** Returns the expression that the variable holds, if it is known. */
    public Optional<Tokens> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /**
     * Returns whether the expression may be the caller's epoch: a parameter, a placeholder, or a variable that holds
     * the value of either. A cast is ignored.
     */
    public boolean mayBeEpoch(Tokens expression) {
        return epochName(expression).isPresent();
    }

    /**
     * If the expression is a single parameter, placeholder or variable that may hold the caller's epoch, returns its
     * name. Parentheses and casts are ignored.
     */
    public Optional<String> epochName(Tokens expression) {
        return singleToken(expression)
                .filter(only -> {
                    String name = expression.nameOf(only);
                    return only.kind() == TokenKind.STRING
                            || (only.kind() == TokenKind.PARAMETER && !others.contains(name))
                            || (only.isName() && epochs.contains(name));
                })
                .map(expression::nameOf);
    }

    /**
     * Returns the single token that remains after removing parentheses and casts from an expression. For
     * {@code current_setting('fencing.epoch')}, returns the string.
     */
    public static Optional<Token> singleToken(Tokens expression) {
        TokenCursor code = TokenCursor.of(expression);
        int from = 0;
        int to = code.size();
        for (int layers = 0; layers < 8 && to - from > 1; layers++) {
            int cast = startOfCasts(code, from, to);
            if (cast > from) {
                to = cast;
            } else if (code.is(from + 1, "[") && code.closing(from + 1) == to - 1) {
                // Treat an array element, such as epochs[i], like the array variable itself.
                to = from + 1;
            } else if (isInParentheses(code, from, to)) {
                from++;
                to--;
            } else if (code.is(from, "CAST") && isInParentheses(code, from + 1, to)) {
                from += 2;
                to = code.find(from, to, "AS");
            } else if (code.is(from, "NULLIF") && isInParentheses(code, from + 1, to)) {
                // Treat NULLIF(x, y) like x. It returns x or NULL, and a comparison with NULL matches no row.
                from += 2;
                to = code.find(from, to, ",");
            } else {
                boolean setting = code.is(from, "current_setting")
                        && isInParentheses(code, from + 1, to)
                        && code.get(from + 2).kind() == TokenKind.STRING
                        && code.get(from + 2).value().equals("fencing.epoch");
                return setting ? Optional.of(code.get(from + 2)) : Optional.empty();
            }
        }
        return to - from == 1 && code.get(from).kind() != TokenKind.STRING
                ? Optional.of(code.get(from))
                : Optional.empty();
    }

    private static boolean isInParentheses(TokenCursor code, int from, int to) {
        return code.is(from, "(") && code.closing(from) == to - 1;
    }

    /**
     * If the range ends with PostgreSQL casts, such as {@code ::text::bigint}, returns the index of the first
     * {@code ::}; otherwise -1. A JSON member may follow, as in {@code p_claim::jsonb ->> 'epoch'}, but no arithmetic.
     */
    private static int startOfCasts(TokenCursor code, int from, int to) {
        int cast = code.indexOf(from, to, "::");
        for (int i = cast; i >= 0 && i < to; i = code.next(i)) {
            boolean member = code.isAny(i, "->", "->>", "#>>") || code.isKind(i, TokenKind.STRING);
            if (!member && !code.isName(i) && !code.isAny(i, "::", ".", "(", "[")) {
                return -1;
            }
        }
        return cast;
    }
}
