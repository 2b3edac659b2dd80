package dev.fencing.code.models.orm;

import dev.fencing.rule.parse.SqlParser;
import dev.fencing.rule.parse.TableReads;
import dev.fencing.sql.SqlText;
import dev.fencing.table.TableName;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.Optional;

/**
 * Finds the table that {@code ResultSet.updateRow()} and similar calls write, from the query that produced the result
 * set.
 */
final class ReadTables {

    private ReadTables() {}

    /** Returns the table that a query reads, if the query is constant and reads exactly one table. */
    static Optional<TableName> only(TextExpression query, SqlParser parser) {
        return single(query)
                .filter(each -> !each.atUse().hasHoles())
                .flatMap(each -> TableReads.onlyTable(parser.parse(each.atUse())))
                .flatMap(TableName::parse);
    }

    /**
     * For a query such as {@code "SELECT * FROM " + table}, returns the index of the method parameter {@code table}.
     * That parameter must be the query's only table and its only unknown part.
     */
    static Optional<Integer> parameter(TextExpression query, SqlParser parser) {
        String hole = String.valueOf(SqlText.HOLE);
        return single(query)
                .filter(each -> each.parameters().size() == 1
                        && each.atUse().text().matches("[^" + hole + "]*\\s" + hole + "(\\s[^" + hole + "]*)?")
                        && TableReads.onlyTable(parser.parse(each.atUse())).equals(Optional.of(hole)))
                .map(each -> each.parameters().get(0));
    }

    private static Optional<Alternative> single(TextExpression query) {
        Expansion.Values all = Expansion.all(query);
        return all.complete() && all.alternatives().size() == 1
                ? Optional.of(all.alternatives().get(0))
                : Optional.empty();
    }
}
