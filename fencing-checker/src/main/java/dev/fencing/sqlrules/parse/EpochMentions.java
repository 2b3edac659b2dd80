package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds where SQL or JPQL names an epoch column. It only guesses, and so serves the text of a fix, and no proof. */
public final class EpochMentions {

    private final Set<String> columns;

    public EpochMentions(Stream<String> epochColumns) {
        this.columns = epochColumns.map(EpochMentions::plain).collect(Collectors.toSet());
    }

    /** Returns the ordinals of the parameters that follow such a column and an operator. */
    public List<Integer> parameters(ParsedSql sql) {
        List<Token> tokens = sql.tokens().list();
        List<Integer> found = new ArrayList<>();
        int ordinal = 0;
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.get(at).kind() == TokenKind.PARAMETER) {
                if (at > 1 && tokens.get(at - 1).kind() == TokenKind.SYMBOL && isColumn(tokens.get(at - 2))) {
                    found.add(ordinal);
                }
                ordinal++;
            }
        }
        return found;
    }

    /** Whether a query, or the label of its result, names such a column before any {@code FROM}. */
    public boolean selects(ParsedSql sql) {
        return sql.writes().isEmpty()
                && sql.tokens().list().stream()
                        .takeWhile(token -> !token.is("FROM"))
                        .anyMatch(this::isColumn);
    }

    /** A row's class may shorten the name of the column, as in {@code epoch} for {@code lease_epoch}. */
    public boolean mayBeField(String name) {
        return columns.stream().anyMatch(each -> each.endsWith(plain(name)));
    }

    private boolean isColumn(Token token) {
        return columns.contains(plain(token.value()));
    }

    /** JPQL names the attribute, such as {@code leaseEpoch}. */
    private static String plain(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
