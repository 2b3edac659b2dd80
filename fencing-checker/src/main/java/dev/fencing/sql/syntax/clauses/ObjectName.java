package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.Optional;

/**
 * The possibly qualified name of a table or routine. All parts are unquoted and in lower case.
 *
 * @param schema the qualifier directly before the last part; empty if there is none or it is only known at run time
 * @param name the last part; empty if it has a {@code pattern}
 * @param pattern if the last part contains a placeholder, as in {@code stock_%s}, its known text
 * @param qualified whether the name has more than one part
 */
public record ObjectName(
        Tokens tokens, Optional<String> schema, String name, Optional<Pattern> pattern, boolean qualified) {

    /**
     * The known text of a name that contains placeholders. For example, <code>{0}TRIGGERS</code> has only a suffix.
     * Each string may be empty.
     *
     * @param middle the longest known text between two placeholders
     */
    public record Pattern(String prefix, String middle, String suffix) {}

    /** Parses the table or routine name that begins at token index {@code at}. Returns empty if there is none. */
    public static Optional<ObjectName> at(TokenCursor code, int at) {
        return NameParser.name(code, at);
    }

    /** Whether the token at index {@code at} can be the start of a table or routine name. */
    public static boolean startsAt(TokenCursor code, int at) {
        return NameParser.startsAt(code, at);
    }

    /**
     * Whether the token, as part of a name, stands for text that is filled in at run time. A bind parameter cannot name
     * a table, so anything that looks like one counts, such as {@code :table}. The exception is {@code @name}, a table
     * variable in SQL Server.
     */
    public static boolean isPlaceholder(TokenCursor code, int at) {
        return code.isKind(at, TokenKind.HOLE)
                || (code.isKind(at, TokenKind.PARAMETER) && code.firstCharacter(at) != '@');
    }

    /**
     * Returns the name if it has no qualifier and no placeholder. Only such a name can refer to an alias or a common
     * table expression.
     */
    public Optional<String> simple() {
        return qualified || pattern.isPresent() ? Optional.empty() : Optional.of(name);
    }
}
