package dev.fencing.java.flow.models.orm;

import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.SqlParser;
import dev.fencing.sqlrules.parse.TableReads;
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
