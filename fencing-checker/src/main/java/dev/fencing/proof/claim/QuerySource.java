package dev.fencing.proof.claim;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A table or subquery in a FROM clause.
 *
 * @param table the table or common table expression; empty for a subquery
 * @param tokens the subquery, or the table with its hints
 */
record QuerySource(Optional<TableName> table, String alias, Tokens tokens) {

    /** Returns the source to which a column with these qualifiers belongs, if that is certain. */
    static Optional<QuerySource> of(Select select, List<String> qualifiers) {
        Tokens from = select.from().tokens();
        TokenCursor cursor = TokenCursor.of(from);
        for (int start = 0; start < from.size(); ) {
            int end = cursor.find(start, from.size(), ",", "JOIN");
            Optional<QuerySource> source = parse(from.part(start, end));
            if (qualifiers.isEmpty()) {
                return end == from.size() ? source : Optional.empty();
            }
            if (source.filter(each -> each.alias.equals(qualifiers.get(qualifiers.size() - 1)))
                    .isPresent()) {
                return source;
            }
            start = end + 1;
        }
        return Optional.empty();
    }

    private static Optional<QuerySource> parse(Tokens item) {
        int name = item.is(0, "ONLY") || item.is(0, "LATERAL") ? 1 : 0;
        while (item.is(name + 1, ".")) {
            name += 2;
        }
        if (name >= item.size()) {
            return Optional.empty();
        }
        TokenCursor cursor = TokenCursor.of(item);
        int after = cursor.next(name);
        int end = cursor.find(
                after,
                item.size(),
                "INNER",
                "LEFT",
                "RIGHT",
                "CROSS",
                "FULL",
                "NATURAL",
                "WITH",
                "USE",
                "FORCE",
                "IGNORE",
                "ON",
                "USING");
        int at = item.is(after, "AS") ? after + 1 : after;
        String alias = item.nameOf(item.get(at < end && item.get(at).isName() ? at : name));
        if (item.is(name, "(")) {
            // A column list would rename the results.
            return at + 1 < end
                    ? Optional.empty()
                    : Optional.of(new QuerySource(Optional.empty(), alias, item.part(name, after)));
        }
        Optional<String> schema = item.is(name - 1, ".") && item.get(name - 2).isName()
                ? Optional.of(item.get(name - 2).value())
                : Optional.empty();
        return Optional.of(
                new QuerySource(Optional.of(new TableName(schema, item.get(name).value())), alias, item));
    }

    /** Whether the query locks the rows of this table exclusively. */
    boolean isLockedBy(Select select) {
        Tokens tail = select.tail();
        TokenCursor cursor = TokenCursor.of(tail);
        int at = cursor.find(0, tail.size(), "FOR");
        int update = tail.is(at + 1, "NO") ? at + 3 : at + 1;
        if (tail.is(update, "UPDATE")) {
            // Oracle lists columns after OF; with one table there is no doubt whose they are.
            return !tail.is(update + 1, "OF")
                    || of(select, List.of()).isPresent()
                    || tail.part(update, cursor.find(update, tail.size(), "FOR")).list().stream()
                            .map(tail::nameOf)
                            .anyMatch(alias::equals);
        }
        return tokens.list().stream().anyMatch(token -> token.is("UPDLOCK") || token.is("XLOCK"));
    }
}
