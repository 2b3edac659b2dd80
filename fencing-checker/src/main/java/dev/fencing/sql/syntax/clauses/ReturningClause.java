package dev.fencing.sql.syntax.clauses;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The RETURNING clause of a write.
 *
 * @param newRow the qualifiers that refer to the written row with its new values: the table's name, its alias and
 *     PostgreSQL's {@code new}
 */
public record ReturningClause(List<SelectItem> items, Set<String> newRow) {

    public ReturningClause {
        items = List.copyOf(items);
        newRow = Set.copyOf(newRow);
    }

    /**
     * Parses the clause whose keyword is at index {@code returning} and which ends before {@code end}.
     *
     * @param verb the index of the write's keyword, such as UPDATE
     */
    public static ReturningClause at(TokenCursor code, int verb, int returning, int end) {
        Set<String> newRow = new HashSet<>(Set.of("new"));
        int afterTarget = code.find(verb, returning, "SET", "(", "USING", "SELECT", "VALUES");
        for (int i = verb + 1; i < returning; i++) {
            if (i < afterTarget && code.isName(i)) {
                newRow.add(code.lowerCase(i));
            } else if (code.is(i, "new") && !code.is(i + 1, ".")) {
                // This may be the alias of a joined table, as in FROM archive new.
                newRow.remove("new");
            }
        }
        return new ReturningClause(SelectItem.listOf(code.part(returning + 1, end)), newRow);
    }

    /** Whether an item can be a column of the written row, unlike {@code old.epoch} or a column of a joined table. */
    public boolean isOfNewRow(SelectItem item) {
        return item.qualifier().map(newRow::contains).orElse(true);
    }
}
