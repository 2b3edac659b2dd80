package dev.fencing.sql.writes.parse;

import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the values of loop variables, as in {@code FOR r IN SELECT id, epoch FROM unnest(ids, epochs) t (id, epoch)
 * LOOP}.
 */
final class LoopVariables {

    /**
     * The most tokens that are searched for the end of a loop's query. Only queries that unpack parameters matter here,
     * and those are shorter.
     */
    private static final int MAX_TOKENS = 400;

    private LoopVariables() {}

    /**
     * Adds the variables of the FOR loop at {@code at} to the scope, if it iterates over a query with known columns.
     */
    static void parse(ParseContext context, int at) {
        TokenCursor code = context.code();
        List<String> variables = new ArrayList<>();
        int i = at + 1;
        while (code.isName(i)) {
            variables.add(code.lowerCase(i));
            i += code.is(i + 1, ",") ? 2 : 1;
            if (!code.is(i - 1, ",")) {
                break;
            }
        }
        boolean query = code.is(i, "IN") && (code.isAny(i + 1, "SELECT", "VALUES") || code.closing(i + 1) > 0);
        int end = query ? code.find(i + 1, Math.min(code.size(), i + MAX_TOKENS), "LOOP", ";") : i;
        if (!code.is(end, "LOOP") || variables.isEmpty()) {
            return;
        }
        List<TableReference.Column> columns =
                new DerivedColumns(context, Map.of(), 0).of(code.part(i + 1, end), List.of());
        List<TableReference.Column> bound = new ArrayList<>();
        for (int column = 0; column < columns.size(); column++) {
            boolean scalars = variables.size() > 1 || columns.size() == 1;
            if (scalars && column < variables.size()) {
                bound.add(new TableReference.Column(
                        variables.get(column), columns.get(column).values()));
            }
        }
        if (variables.size() == 1) {
            bound.addAll(columns);
        }
        context.setScope(context.writeScope()
                .looping(new TableReference(Optional.empty(), Optional.of(variables.get(0)), Optional.empty(), bound)));
    }
}
