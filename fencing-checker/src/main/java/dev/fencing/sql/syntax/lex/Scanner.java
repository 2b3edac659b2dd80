package dev.fencing.sql.syntax.lex;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import java.util.regex.Pattern;

/**
 * Scans SQL text token by token, without allocating an object per token.
 *
 * <p>Every character belongs to a token, to white space or to a comment. Each is examined a constant number of times.
 */
public final class Scanner {

    /**
     * The most unclosed {@code $name$} tags that are treated as template placeholders. There is a limit because finding
     * that a tag is unclosed takes a search through the rest of the text.
     */
    private static final int MAX_UNCLOSED = 50;

    /**
     * Matches dashes directly before prose, as in {@code --the buyer's}. MySQL would take them for minus signs and
     * reject the statement, so it can only be meant for a tool that strips comments. Prose is a row of dashes, a
     * character outside ASCII, or a word before an apostrophe, a colon, the end of the line, or another word that is no
     * keyword.
     */
    private static final Pattern DASHES_BEFORE_PROSE = Pattern.compile(
            "(?i)--(?:--|[^\\x00-\\x7F\\uE000]|(?!(?:CASE|NOT|BINARY)\\b)[a-z]\\w{0,64}+(?:[':]|[ \\t]{1,9}+"
                    + "(?!(?:AND|X?OR|IS|IN|NOT|R?LIKE|REGEXP|BETWEEN|DIV|MOD|WHERE|FROM|AS|THEN|ELSE|END|ORDER|LIMIT)\\b)\\w"
                    + "|[ \\t]{0,9}+(?:\\R|\\z)))");

    private final String text;
    private final int limit;
    private final Dialect dialect;
    private Quotes quotes;
    private final Numbers numbers;
    private final Placeholders placeholders;
    private final boolean runsExecutableComments;
    private final boolean hashBeginsComment;
    private final boolean dashesNeedSpace;
    private final boolean hashBeginsName;
    private final boolean hashInNames;
    private final boolean foreignSources;

    private int position;
    private int unclosed;
    private boolean inExecutableComment;
    private String delimiter = "";
    private int sourceStart = ForeignSource.NONE;

    public TokenKind kind = TokenKind.SYMBOL;
    public int start;
    public int end;

    public Scanner(String text, int from, int limit, Dialect dialect) {
        this.text = text;
        this.position = from;
        this.end = from;
        this.limit = limit;
        this.dialect = dialect;
        this.quotes = new Quotes(text, limit, dialect);
        this.numbers = new Numbers(text, limit);
        this.placeholders = new Placeholders(text, limit, dialect);
        this.runsExecutableComments = dialect.runsExecutableComments();
        this.hashBeginsComment = dialect.hashBeginsComment();
        this.dashesNeedSpace = dialect.dashesNeedSpace();
        this.hashBeginsName = dialect.hashBeginsName();
        this.hashInNames = dialect.hashInNames();
        this.foreignSources = dialect.bodies() == Dialect.Bodies.PLSQL || dialect.bodies() == Dialect.Bodies.ANY;
    }

    /** Reads further strings by the rules of another dialect. */
    public void quoteAs(Dialect other) {
        quotes = new Quotes(text, limit, other);
    }

    /** Continues scanning at {@code offset}. */
    public void moveTo(int offset) {
        position = offset;
    }

    /**
     * Sets the statement delimiter, as MySQL's {@code DELIMITER //} does; empty for none. The delimiter becomes a token
     * wherever it occurs outside strings and comments.
     */
    public void delimitBy(String newDelimiter) {
        delimiter = newDelimiter;
    }

    /** Returns whether the current token is the delimiter set by {@link #delimitBy}. */
    public boolean isDelimiter() {
        return !delimiter.isEmpty() && end - start == delimiter.length() && text.startsWith(delimiter, start);
    }

    /** Returns whether the current token is the given unquoted word, ignoring case. */
    public boolean isWord(String word) {
        return kind == TokenKind.WORD
                && end - start == word.length()
                && text.regionMatches(true, start, word, 0, word.length());
    }

    /** Returns whether the current token is one of the given unquoted words, ignoring case. */
    public boolean isAnyWord(String... words) {
        for (String word : words) {
            if (isWord(word)) {
                return true;
            }
        }
        return false;
    }

    public boolean isSymbol(char symbol) {
        return kind == TokenKind.SYMBOL && end - start == 1 && text.charAt(start) == symbol;
    }

    public char firstCharacter() {
        return text.charAt(start);
    }

    /** Advances to the next token; returns false at the end of the text. */
    public boolean next() {
        if (position == sourceStart && position < limit) {
            start = position;
            finish(ForeignSource.end(text, position, limit), TokenKind.STRING);
            position = end;
            return true;
        }
        skipBlanks();
        start = position;
        if (position >= limit) {
            end = position;
            return false;
        }
        char c = text.charAt(position);
        if (!delimiter.isEmpty() && text.startsWith(delimiter, position)) {
            end = position + delimiter.length();
            kind = TokenKind.SYMBOL;
        } else if (Characters.isWordStart(c)) {
            word(c);
        } else if (c >= '0' && c <= '9') {
            end = numbers.end(position);
            kind = numbers.wasName() ? TokenKind.WORD : TokenKind.NUMBER;
        } else {
            mark(c);
        }
        position = end;
        return true;
    }

    private void skipBlanks() {
        while (position < limit) {
            char c = text.charAt(position);
            if (Characters.isBlank(c)) {
                position++;
            } else if (!delimiter.isEmpty() && text.startsWith(delimiter, position)) {
                return;
            } else if (c == '-' && at(1) == '-' && dashesBeginComment()) {
                position = Characters.endOfLine(text, position, limit);
            } else if (c == '/' && at(1) == '/' && hasSlashComments(dialect)) {
                position = Characters.endOfLine(text, position, limit);
            } else if (c == '#' && (hashBeginsComment || beginsStatement()) && !isPlaceholder()) {
                position = Characters.endOfLine(text, position, limit);
            } else if (c == '/' && at(1) == '*') {
                if (!blockComment()) {
                    return;
                }
            } else if (c == '*' && runsExecutableComments && at(1) == '/') {
                // This closes one of MySQL's executable comments, /*! ... */. Skip it even if the opening was not seen,
                // because scanning may have started inside the comment.
                inExecutableComment = false;
                position += 2;
            } else {
                return;
            }
        }
    }

    /** Whether {@code //} begins a comment that ends with the line. */
    public static boolean hasSlashComments(Dialect dialect) {
        return dialect.hasCorrections() && dialect.id().equals("h2");
    }

    /** A parameter of MyBatis is no comment, even if it goes on in the next line. */
    private boolean isPlaceholder() {
        return placeholders.end(position) >= 0 || (at(1) == '{' && dialect.hasCorrections());
    }

    private boolean dashesBeginComment() {
        if (!dashesNeedSpace || isBlankOrEnd(2) || beginsStatement()) {
            return true;
        }
        return dialect.hasCorrections()
                && DASHES_BEFORE_PROSE.matcher(text).region(position, limit).lookingAt();
    }

    /**
     * Returns whether a statement may start here. No statement starts with {@code #} or {@code --}, so in this position
     * they start a comment in every dialect, as migration tools also assume.
     */
    private boolean beginsStatement() {
        return end == 0 || text.charAt(end - 1) == ';';
    }

    /** Skips a block comment. Returns false if it is never closed; the rest of the text then becomes one token. */
    private boolean blockComment() {
        if (runsExecutableComments && !inExecutableComment) {
            int code = at(2) == '!' ? 3 : at(2) == 'M' && at(3) == '!' ? 4 : 0;
            if (code > 0) {
                inExecutableComment = true;
                position += code;
                while (position < limit && Character.isDigit(text.charAt(position))) {
                    position++;
                }
                return true;
            }
        }
        int close = quotes.endOfComment(position);
        if (close < 0) {
            return false;
        }
        position = close;
        return true;
    }

    private void word(char first) {
        int i = position + 1;
        while (i < limit) {
            char c = text.charAt(i);
            boolean part = Characters.isWordPart(c) || (c == '#' && hashInNames);
            boolean placeholder = c == '$' && i + 1 < limit && text.charAt(i + 1) == '{' && placeholders.end(i) > 0;
            if (!part || placeholder || (!delimiter.isEmpty() && text.startsWith(delimiter, i))) {
                break;
            }
            i++;
        }
        end = i;
        kind = TokenKind.WORD;
        if (foreignSources && isWord("CREATE")) {
            sourceStart = ForeignSource.start(text, end, limit);
        }
        if (i < limit && i - position <= 2) {
            char c = text.charAt(i);
            if (c == '\'' || c == '&' || c == '"') {
                prefixed(first);
            }
        }
    }

    /**
     * Extends a word of one or two letters to a quoted token if it is a prefix, as in {@code N'…'} and {@code U&"…"}.
     */
    private void prefixed(char first) {
        int close = quotes.endOfPrefixed(position, end);
        if (close == Quotes.NO_QUOTE) {
            return;
        }
        boolean name = (first == 'u' || first == 'U') && text.charAt(position + 2) == '"';
        finish(close, name ? TokenKind.QUOTED_NAME : TokenKind.STRING);
    }

    private void mark(char c) {
        switch (c) {
            case '\'' -> finish(quotes.endOfString(position), TokenKind.STRING);
            case '"' ->
                finish(
                        quotes.endOfDoubleQuoted(position),
                        dialect.doubleQuotesAreStrings() || isSqlArgument() ? TokenKind.STRING : TokenKind.QUOTED_NAME);
            case '`' -> {
                if (dialect.backtickNames()) {
                    finish(quotes.endOfBacktick(position), TokenKind.QUOTED_NAME);
                } else {
                    symbol();
                }
            }
            case '[' -> {
                if (bracketBeginsName()) {
                    finish(quotes.endOfBracket(position), TokenKind.QUOTED_NAME);
                } else {
                    symbol();
                }
            }
            case SqlText.HOLE -> {
                end = position + 1;
                kind = TokenKind.HOLE;
            }
            case '/' -> {
                if (at(1) == '*') {
                    finish(Quotes.UNCLOSED, TokenKind.UNTERMINATED);
                } else {
                    symbol();
                }
            }
            case '$' -> dollar();
            case '#' -> {
                if (hashBeginsName && placeholders.end(position) < 0 && isTemporaryName()) {
                    temporaryName();
                } else {
                    placeholder();
                }
            }
            case '?', ':', '@', '{', '%', '&' -> placeholder();
            default -> symbol();
        }
    }

    /**
     * Scans a dollar-quoted string, a parameter, or a template placeholder such as {@code $table$}, which looks like
     * the start of a dollar quote.
     */
    private void dollar() {
        int tag = quotes.endOfDollarTag(position);
        boolean named = tag > position + 2;
        if (named && follows("FROM", "UPDATE", "INTO", "JOIN", "TABLE")) {
            finish(tag, TokenKind.HOLE);
            return;
        }
        int close = quotes.endOfDollarQuoted(position);
        if (close == Quotes.NO_QUOTE) {
            placeholder();
        } else if (close == Quotes.UNCLOSED && named && !follows("AS", "DO") && unclosed < MAX_UNCLOSED) {
            unclosed++;
            finish(tag, TokenKind.HOLE);
        } else {
            finish(close, TokenKind.STRING);
        }
    }

    /**
     * Returns whether the previous token is a SQL Server procedure that executes its argument. A double-quoted argument
     * is then a string, not a name, as in {@code sp_msforeachtable "DELETE FROM ?"}.
     */
    private boolean isSqlArgument() {
        return follows("sp_msforeachtable", "sp_msforeachdb", "xp_cmdshell");
    }

    /** Returns whether the previous token is one of the given words. */
    private boolean follows(String... words) {
        for (String word : words) {
            int from = end - word.length();
            if (from >= 0
                    && text.regionMatches(true, from, word, 0, word.length())
                    && (from == 0 || !Characters.isWordPart(text.charAt(from - 1)))) {
                return true;
            }
        }
        return false;
    }

    private boolean isTemporaryName() {
        char next = at(1) == '#' ? at(2) : at(1);
        return Characters.isWordPart(next);
    }

    private void temporaryName() {
        int i = position + 1;
        while (i < limit && (Characters.isWordPart(text.charAt(i)) || text.charAt(i) == '#')) {
            i++;
        }
        end = i;
        kind = TokenKind.WORD;
    }

    private boolean bracketBeginsName() {
        return switch (dialect.brackets()) {
            case NAME -> true;
            case SUBSCRIPT -> false;
            case EITHER -> {
                // A subscript directly follows a value, as in tags[1]. A quoted name does not, and starts with a
                // letter, as in FROM [order].
                char before = position > 0 ? text.charAt(position - 1) : ' ';
                boolean subscript = Characters.isWordPart(before) || before == ']' || before == ')' || before == '"';
                yield !subscript && Characters.isWordStart(at(1));
            }
        };
    }

    private void placeholder() {
        int close = placeholders.end(position);
        if (close < 0) {
            symbol();
            return;
        }
        end = close;
        kind = placeholders.kind(position);
    }

    private void symbol() {
        end = position + Operators.length(text, position, limit, dialect.customOperators());
        if (runsExecutableComments) {
            for (int i = position + 1; i + 1 <= end && i + 1 < limit; i++) {
                if (text.charAt(i) == '*' && text.charAt(i + 1) == '/') {
                    end = i;
                }
            }
        }
        kind = TokenKind.SYMBOL;
    }

    private void finish(int close, TokenKind whole) {
        if (close == Quotes.UNCLOSED) {
            end = limit;
            kind = TokenKind.UNTERMINATED;
        } else {
            end = close;
            kind = whole;
        }
    }

    private char at(int ahead) {
        int i = position + ahead;
        return i < limit ? text.charAt(i) : '\0';
    }

    private boolean isBlankOrEnd(int ahead) {
        int i = position + ahead;
        return i >= limit || Characters.isBlank(text.charAt(i));
    }
}
