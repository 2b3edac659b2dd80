package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A table that an UPDATE writes, and what the UPDATE does with each bind parameter.
 *
 * @param columns the columns that it sets
 * @param parameters all parameters of the SQL string, in order
 */
public record UpdateParameters(TableName table, Set<String> columns, List<Parameter> parameters) {

    /** What an UPDATE does with a parameter. */
    public enum Role {
        /** The parameter is part of a column's new value, as in {@code SET quantity = ?}. */
        STORED,
        /**
         * The parameter is the expected old value of an assigned column, as in the compare-and-set {@code SET quantity
         * = 5 WHERE quantity = ?}.
         */
        COMPARED,
        /** The parameter must equal another column, as in {@code WHERE sku = ?}. */
        KEY,
        /** Any other parameter, such as a limit. */
        OTHER
    }

    /** A bind parameter. The name of {@code ?} is empty. {@code column} is the one that it must equal, if any. */
    public record Parameter(String name, Role role, Optional<String> column) {}

    public UpdateParameters {
        columns = Set.copyOf(columns);
        parameters = List.copyOf(parameters);
    }

    /** Returns one entry for each known table that the statement updates; none if it is not an UPDATE. */
    public static List<UpdateParameters> of(ParsedSql sql) {
        List<UpdateParameters> updates = new ArrayList<>();
        for (Write.ToTable write : StatementKinds.mainUpdates(sql)) {
            if (write.target().name() instanceof Target.Name.Known known) {
                Set<String> assigned = write instanceof Write.Update update
                        ? update.assignments().stream().map(Assignment::column).collect(Collectors.toSet())
                        : Set.of();
                updates.add(new UpdateParameters(
                        known.table(), assigned, parameters(TokenCursor.of(sql.tokens()), write, assigned)));
            }
        }
        return updates;
    }

    /** Returns the columns by which it selects its rows, and that it does not set. */
    public Set<String> keyColumns() {
        return parameters.stream()
                .filter(each -> each.role() == Role.KEY)
                .flatMap(each -> each.column().stream())
                .collect(Collectors.toSet());
    }

    private static List<Parameter> parameters(TokenCursor code, Write.ToTable write, Set<String> assigned) {
        BitSet stored = newValueOffsets(write);
        List<Parameter> parameters = new ArrayList<>();
        for (int i = 0; i < code.size(); i++) {
            Token token = code.get(i);
            if (token.kind() == TokenKind.PARAMETER) {
                // Match "column = ?" directly. BooleanExpression would not find it inside CASE or a subquery, or next
                // to text that is computed at run time.
                Role role = Role.OTHER;
                Optional<String> column = Optional.empty();
                if (stored.get(token.start())) {
                    role = Role.STORED;
                } else if (code.is(i - 1, "=") && code.isName(i - 2)) {
                    role = assigned.contains(code.lowerCase(i - 2)) ? Role.COMPARED : Role.KEY;
                    column = Optional.of(code.lowerCase(i - 2));
                }
                parameters.add(new Parameter(token.value(), role, column));
            }
        }
        return parameters;
    }

    /**
     * Returns the character offsets at which a parameter may supply a new value. These are all offsets between UPDATE
     * and its WHERE, which includes {@code FROM (VALUES (?, ?)) v}, except for join conditions and the WHERE clauses of
     * subqueries.
     */
    private static BitSet newValueOffsets(Write.ToTable write) {
        TokenCursor statement = TokenCursor.of(write.at());
        Tokens beforeWhere = statement.part(0, statement.find(0, statement.size(), "WHERE"));
        BitSet offsets = new BitSet();
        offsets.set(beforeWhere.start(), beforeWhere.end());
        Select.allIn(beforeWhere)
                .forEach(select ->
                        offsets.clear(select.where().start(), select.where().end()));
        if (write instanceof Write.Update update) {
            update.condition().parts().forEach(part -> offsets.clear(part.start(), part.end()));
        }
        return offsets;
    }
}
