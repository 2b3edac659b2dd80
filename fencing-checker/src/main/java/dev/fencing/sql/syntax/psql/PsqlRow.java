package dev.fencing.sql.syntax.psql;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.ReturningClause;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result columns that psql's {@code \gset} stores in variables.
 *
 * @param columns maps each column name to whether the column holds an epoch
 * @param hasStar whether the select list contains {@code *}, so that there are further columns
 */
record PsqlRow(Map<String, Boolean> columns, boolean hasStar) {

    /**
     * Finds the result columns of a statement.
     *
     * <p>A column holds an epoch if it comes from a claim, as in {@code UPDATE … SET epoch = epoch + 1 RETURNING
     * epoch}, or if it is a parameter, with or without a cast. Any other column only shows what a row currently stores,
     * which need not be the caller's epoch.
     */
    static PsqlRow of(Tokens statement) {
        TokenCursor code = TokenCursor.of(statement, DialectNames.named("postgresql"));
        Set<String> incremented = incrementedColumns(code);
        Map<String, Boolean> columns = new HashMap<>();
        boolean hasStar = false;
        Optional<ReturningClause> returning = returning(code);
        for (SelectItem item : returning.map(ReturningClause::items).orElseGet(() -> selected(code))) {
            hasStar |= item.isStar();
            boolean isNewValue =
                    returning.map(clause -> clause.isOfNewRow(item)).orElse(true);
            boolean isEpoch =
                    (isNewValue && item.column().filter(incremented::contains).isPresent())
                            || RoutineVariables.singleToken(item.value())
                                    .filter(only -> only.kind() == TokenKind.PARAMETER)
                                    .isPresent();
            if (!item.isStar()) {
                item.alias().or(() -> defaultName(item.value())).ifPresent(name -> columns.put(name, isEpoch));
            }
        }
        return new PsqlRow(Map.copyOf(columns), hasStar);
    }

    private static Optional<ReturningClause> returning(TokenCursor code) {
        int keyword = code.indexOf(0, code.size(), "RETURNING");
        if (keyword < 0) {
            return Optional.empty();
        }
        int verb = code.find(0, keyword, "UPDATE", "INSERT", "MERGE");
        return Optional.of(ReturningClause.at(code, verb, keyword, code.size()));
    }

    private static List<SelectItem> selected(TokenCursor code) {
        int select = code.indexOf(0, code.size(), "SELECT");
        return select < 0 ? List.of() : Select.at(code, select).items();
    }

    /** Returns the default name of a result column: the name of the selected column or of the called function. */
    private static Optional<String> defaultName(Tokens value) {
        TokenCursor code = TokenCursor.of(value);
        int last = code.find(0, code.size(), "::") - 1;
        int name = code.isName(last) ? last : 0;
        return code.isName(name) ? Optional.of(code.lowerCase(name)) : Optional.empty();
    }

    /** Returns the columns that are assigned their own value plus one, as in {@code epoch = t.epoch + 1}. */
    private static Set<String> incrementedColumns(TokenCursor code) {
        Set<String> columns = new HashSet<>();
        for (int i = 0; i + 2 < code.size(); i++) {
            if (code.is(i + 1, "+") && code.isName(i) && code.get(i + 2).value().equals("1")) {
                int equals = code.is(i - 1, ".") ? i - 3 : i - 1;
                if (code.is(equals, "=")
                        && code.isName(equals - 1)
                        && code.lowerCase(equals - 1).equals(code.lowerCase(i))) {
                    columns.add(code.lowerCase(i));
                }
            }
        }
        return columns;
    }
}
