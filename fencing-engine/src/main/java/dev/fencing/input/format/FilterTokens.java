package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import java.util.regex.Pattern;

/**
 * Hides the {@code @name@} tokens of Maven's resource filtering from the YAML parser, which rejects a value that starts
 * with an at sign.
 */
final class FilterTokens {

    private static final String AT_SIGN_SUBSTITUTE = "\uE001";
    private static final Pattern OPENING = Pattern.compile("@(?=[\\w.-]{1,200}+@)");
    private static final Pattern HIDDEN = Pattern.compile(AT_SIGN_SUBSTITUTE);

    private FilterTokens() {}

    static SqlText hide(SqlText file) {
        return file.text().indexOf('@') < 0 ? file : file.replace(OPENING, AT_SIGN_SUBSTITUTE);
    }

    static SqlText restore(SqlText value) {
        return value.text().contains(AT_SIGN_SUBSTITUTE) ? value.replace(HIDDEN, "@") : value;
    }
}
