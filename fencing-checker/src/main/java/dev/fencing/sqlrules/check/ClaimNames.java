package dev.fencing.sqlrules.check;

import dev.fencing.sql.BoundValue.Selected;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Translates a query between the names of a claim table and those of its entity, so that a lock in SQL can serve a
 * claim in JPQL, and the other way round.
 */
public record ClaimNames(ClaimTable from, ClaimTable to) {

    /** Returns the same column of the translated query, which has the same parameters. */
    public Selected translate(Selected column, SqlParser parser) {
        List<String> sources = names(from);
        List<String> targets = names(to);
        // A name that only the other side gives to a column of the claim means something else here.
        UnaryOperator<String> rename = name -> sources.contains(name)
                ? targets.get(sources.indexOf(name))
                : targets.contains(name) ? name + "_" : name;
        Tokens query = column.query();
        StringJoiner text = new StringJoiner(" ");
        for (int i = 0; i < query.size(); i++) {
            Token token = query.list().get(i);
            text.add(
                    token.kind() == TokenKind.WORD
                            ? rename.apply(query.nameOf(token))
                            : query.part(i, i + 1).asWritten());
        }
        Tokens translated = parser.parse(SqlText.of(text.toString())).tokens();
        return new Selected(
                translated,
                rename.apply(column.column()),
                token -> translated.size() == query.size()
                        ? column.bound()
                                .apply(query.list().get(translated.list().indexOf(token)))
                        : Optional.empty());
    }

    /** Returns the columns of a claim, in the same order for a table and its entity. */
    public static List<String> columnsOf(ClaimTable table) {
        List<String> columns = new ArrayList<>(List.of(table.epochColumn(), table.statusColumn(), table.leaseColumn()));
        table.holderColumn().ifPresent(columns::add);
        columns.addAll(table.keyColumns());
        columns.removeIf(ClaimTable.NONE::equals);
        return columns;
    }

    private static List<String> names(ClaimTable table) {
        return Stream.concat(Stream.of(table.name().name()), columnsOf(table).stream())
                .toList();
    }
}
