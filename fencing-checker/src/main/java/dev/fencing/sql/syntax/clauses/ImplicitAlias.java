package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Tokens;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * In JPQL, an entity without an alias is called {@code this}, as in {@code UPDATE Stock SET n = 0 WHERE this.sku =
 * :sku}. A database rejects such SQL unless something else has that name, so this applies only if the text declares no
 * such thing.
 */
final class ImplicitAlias {

    private static final Pattern BEFORE_FIRST_TABLE = Pattern.compile(
            "(?i)\\s*+(?:update|delete(?:\\s++from)?|(?:select\\b(?:(?!\\b(?:select|from)\\b)[^;])*+)?from)\\s++");
    private static final Pattern USED = Pattern.compile("(?i)\\bthis\\s*+\\.|^\\s*+select\\s++this\\b");
    private static final Pattern DECLARED = Pattern.compile("(?i)\\bthis\\b(?!\\s*+\\.)");

    private ImplicitAlias() {}

    /** Returns the alias of a table that has none, if it is the first table of a whole text that uses {@code this}. */
    static Optional<String> of(Tokens table) {
        String text = table.text().text();
        // The position is tested first, so that a long script is not searched for each of its tables.
        boolean isImplicit =
                BEFORE_FIRST_TABLE.matcher(text).region(0, table.start()).matches()
                        && USED.matcher(text).find()
                        && !DECLARED.matcher(text).find(table.start());
        return isImplicit ? Optional.of("this") : Optional.empty();
    }
}
