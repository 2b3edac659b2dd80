package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The arguments that are bound to the parameters of dynamic SQL, as in {@code EXECUTE … USING p_sku, p_epoch}.
 *
 * @param values for each argument, the name of the epoch variable that it passes; empty if it is not an epoch
 */
record UsingArguments(List<Optional<String>> values) {

    static final UsingArguments NONE = new UsingArguments(List.of());

    UsingArguments {
        values = List.copyOf(values);
    }

    static UsingArguments of(ParseContext context, List<Range> expressions) {
        TokenCursor code = context.code();
        return new UsingArguments(expressions.stream()
                .map(each -> new Range(each.from() + (code.isAny(each.from(), "IN", "OUT") ? 1 : 0), each.to()))
                .map(each -> context.writeScope().variables().epochName(code.part(each)))
                .toList());
    }

    /**
     * Matches the arguments to the parameters of the dynamic SQL {@code text}, and returns which of these parameters
     * receive an epoch and which do not.
     */
    RoutineVariables in(Tokens text) {
        if (values.isEmpty()) {
            return RoutineVariables.NONE;
        }
        Map<String, String> bound = new HashMap<>();
        Set<String> others = new HashSet<>();
        Map<String, Integer> positions = new HashMap<>();
        int position = 0;
        for (int i = 0; i < text.size(); i++) {
            Token parameter = text.get(i);
            if (parameter.kind() != TokenKind.PARAMETER) {
                continue;
            }
            String name = text.nameOf(parameter);
            if (!isBlock(text) || !positions.containsKey(name)) {
                positions.put(name, position++);
            }
            int at = isNumbered(text, parameter)
                    ? Integer.parseInt(parameter.value()) - 1
                    : positions.getOrDefault(name, 0);
            if (at < 0 || at >= values.size()) {
                continue;
            }
            Optional<String> value = values.get(at);
            value.ifPresent(epoch -> bound.putIfAbsent(name, epoch));
            if (value.isEmpty() || !value.equals(Optional.ofNullable(bound.get(name)))) {
                others.add(name);
            }
        }
        return RoutineVariables.bound(bound, others);
    }

    /** Whether the parameter is numbered like PostgreSQL's {@code $2}. All other parameters are bound in order. */
    private static boolean isNumbered(Tokens text, Token parameter) {
        return text.text().text().charAt(parameter.start()) == '$'
                && !parameter.value().isEmpty()
                && parameter.value().length() < 6
                && parameter.value().chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /**
     * Whether the SQL is a PL/SQL block. In a block, Oracle binds one argument to all occurrences of {@code :name}; in
     * a plain statement, each occurrence takes its own argument.
     */
    private static boolean isBlock(Tokens text) {
        return text.is(0, "BEGIN") || text.is(0, "DECLARE") || text.is(0, "CALL") || text.is(0, "<<");
    }
}
