package dev.fencing.sql.schema;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cursor over the tokens of a DDL statement. A {@code take} method consumes nothing unless it matches. */
final class DdlCursor {

    private final TokenCursor code;
    private final Tokens tokens;
    private int at;

    DdlCursor(Tokens tokens) {
        this.code = TokenCursor.of(tokens);
        this.tokens = code.tokens();
    }

    boolean atEnd() {
        return at >= tokens.size();
    }

    int position() {
        return at;
    }

    /** Returns whether the next tokens are these keywords or symbols. */
    boolean sees(String... keywords) {
        return code.isPhrase(at, keywords);
    }

    boolean seesOneOf(String... keywords) {
        return tokens.isAny(at, keywords);
    }

    boolean take(String... keywords) {
        if (!sees(keywords)) {
            return false;
        }
        at += keywords.length;
        return true;
    }

    boolean takeOneOf(String... keywords) {
        if (!seesOneOf(keywords)) {
            return false;
        }
        at++;
        return true;
    }

    Optional<Token> peek() {
        return atEnd() ? Optional.empty() : Optional.of(tokens.get(at));
    }

    void skip() {
        at++;
    }

    /** Skips {@code IF EXISTS} or {@code IF NOT EXISTS}. */
    void skipIfExists() {
        if (!take("IF", "EXISTS")) {
            take("IF", "NOT", "EXISTS");
        }
    }

    /**
     * Consumes a table name such as {@code inventory} or {@code shop.dbo.inventory}. Of the qualifiers, only the schema
     * ({@code dbo}) is kept, unless it is computed at run time. Returns empty if the table's own name is computed.
     */
    Optional<TableName> takeName() {
        int i = at;
        Optional<String> schema = Optional.empty();
        while (i < tokens.size()) {
            int first = i;
            while (continuesName(i)) {
                i++;
            }
            Token token = tokens.get(i);
            boolean dotted = tokens.is(i + 1, ".");
            if (dotted && tokens.is(i + 2, ".")) {
                // T-SQL allows the schema to be omitted: master..inventory
                schema = Optional.empty();
                i += 3;
            } else if (dotted) {
                schema = first == i && isName(token) ? Optional.of(token.value()) : Optional.empty();
                i += 2;
            } else if (isName(token) && !isPartlyComputed(i)) {
                at = i + 1;
                return Optional.of(new TableName(schema, token.value()));
            } else {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Consumes the name of a column or constraint and returns it in lower case. */
    Optional<String> takeColumn() {
        if (atEnd() || !tokens.get(at).isName()) {
            return Optional.empty();
        }
        return Optional.of(tokens.get(at++).lowerCase());
    }

    /** Consumes a parenthesised group and returns the tokens inside it. */
    Optional<Tokens> takeParentheses() {
        if (!sees("(")) {
            return Optional.empty();
        }
        int close = code.closing(at) < 0 ? tokens.size() : code.closing(at);
        Tokens inside = tokens.part(at + 1, close);
        at = Math.min(close + 1, tokens.size());
        return Optional.of(inside);
    }

    /** Consumes a list of names such as {@code (a, b)} and returns them in lower case. */
    Optional<List<String>> takeColumns() {
        return takeParentheses().map(inside -> {
            List<String> columns = new ArrayList<>();
            for (Tokens part : splitAtCommas(inside)) {
                new DdlCursor(part).takeColumn().ifPresent(columns::add);
            }
            return columns;
        });
    }

    /** Returns the remaining tokens. */
    Tokens rest() {
        return tokens.part(Math.min(at, tokens.size()), tokens.size());
    }

    /** Returns the tokens from index {@code from} to the current position. */
    Tokens since(int from) {
        return tokens.part(from, at);
    }

    /** Splits tokens at the commas outside brackets, leaving out empty parts. */
    static List<Tokens> splitAtCommas(Tokens tokens) {
        List<Tokens> parts = new ArrayList<>(TokenCursor.of(tokens).split(0, tokens.size()));
        parts.removeIf(Tokens::isEmpty);
        return parts;
    }

    /** MySQL's lexer takes double quotes for a string, but they enclose a name in the mode {@code ANSI_QUOTES}. */
    private boolean isName(Token token) {
        return token.isName()
                || (token.kind() == TokenKind.STRING && tokens.text().text().charAt(token.start()) == '"');
    }

    /** Whether the next token is another piece of the same name, as in {@code app_${tenant}}. */
    private boolean continuesName(int index) {
        return index + 1 < tokens.size()
                && ((tokens.get(index).isName() && isAdjacentPlaceholder(index, index + 1))
                        || (tokens.get(index + 1).isName() && isAdjacentPlaceholder(index + 1, index)));
    }

    /** Returns whether part of the name is computed at run time, as in {@code tmp_${suffix}}. */
    private boolean isPartlyComputed(int index) {
        return isAdjacentPlaceholder(index, index - 1) || isAdjacentPlaceholder(index, index + 1);
    }

    private boolean isAdjacentPlaceholder(int name, int other) {
        if (other < 0 || other >= tokens.size()) {
            return false;
        }
        TokenKind kind = tokens.get(other).kind();
        boolean touches = other < name
                ? tokens.get(other).end() == tokens.get(name).start()
                : tokens.get(name).end() == tokens.get(other).start();
        return touches && (kind == TokenKind.HOLE || kind == TokenKind.PARAMETER);
    }
}
