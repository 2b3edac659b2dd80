package dev.fencing.code.models.orm;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.lex.Lexer;
import dev.fencing.table.TableName;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the table of an updatable result set. */
final class ReadTables {

    /** The tokens that may follow the table and its alias. */
    private static final Set<String> ENDS = Set.of("WHERE", "ORDER", "FOR", "LIMIT", "FETCH", "OFFSET", ";");

    private ReadTables() {}

    /** Returns the table of a query that provably reads only one. */
    static Optional<TableName> only(TextExpression query) {
        return single(query)
                .filter(each -> !each.atUse().hasHoles())
                .flatMap(each -> name(each.atUse()))
                .flatMap(TableName::parse);
    }

    /** Returns the parameter of the method that is the only table of a query, and its only unknown part. */
    static Optional<Integer> parameter(TextExpression query) {
        String hole = String.valueOf(SqlText.HOLE);
        return single(query)
                .filter(each -> each.parameters().size() == 1
                        && each.atUse().text().matches("[^" + hole + "]*\\s" + hole + "(\\s[^" + hole + "]*)?")
                        && name(each.atUse()).equals(Optional.of(hole)))
                .map(each -> each.parameters().get(0));
    }

    private static Optional<Alternative> single(TextExpression query) {
        Expansion.Values all = Expansion.all(query);
        return all.complete() && all.alternatives().size() == 1
                ? Optional.of(all.alternatives().get(0))
                : Optional.empty();
    }

    private static Optional<String> name(SqlText text) {
        Tokens tokens = Lexer.tokens(text, Dialects.detect(text));
        List<Integer> froms = IntStream.range(0, tokens.size())
                .filter(at -> tokens.is(at, "FROM"))
                .boxed()
                .toList();
        if (!tokens.is(0, "SELECT") || froms.size() != 1) {
            return Optional.empty();
        }
        int first = froms.get(0) + 1;
        int end = first;
        while (end < tokens.size() && (end == first || tokens.is(end, ".") || tokens.is(end - 1, "."))) {
            end++;
        }
        int alias = tokens.is(end, "AS") ? end + 1 : end;
        int next = isName(tokens, alias) ? alias + 1 : alias;
        boolean alone = next >= tokens.size() || ENDS.stream().anyMatch(word -> tokens.is(next, word));
        return alone && end > first
                ? Optional.of(text.text()
                        .substring(
                                tokens.get(first).start(), tokens.get(end - 1).end()))
                : Optional.empty();
    }

    private static boolean isName(Tokens tokens, int at) {
        return at < tokens.size() && tokens.get(at).isName() && ENDS.stream().noneMatch(word -> tokens.is(at, word));
    }
}
