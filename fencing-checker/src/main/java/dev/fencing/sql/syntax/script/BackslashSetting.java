package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Reading;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the statements by which a script changes whether a backslash escapes a quote. */
final class BackslashSetting {

    /** Longer statements are not searched. */
    private static final int MAX_LENGTH = 2_000;

    private static final Pattern POSTGRESQL = Pattern.compile(
            "(?i)(?:(?:RE)?SET\\s++(?:SESSION\\s++|(LOCAL)\\s++)?|SELECT\\s++(?:pg_catalog\\.)?set_config\\(\\s*+')"
                    + "standard_conforming_strings\\W*+(?:TO\\W++)?(of|f|n|0)?|(?:RESET|DISCARD)\\s++ALL");
    private static final Pattern MYSQL =
            Pattern.compile("(?is)SET\\s(?:.*,)?\\s*+(?:@@)?(?:(?:SESSION|LOCAL)[\\s.]++)?sql_mode\\s*+:?=(.*)");
    private static final Pattern TRANSACTION_END = Pattern.compile("(?i)COMMIT|END|ROLLBACK(?!\\s++TO)");

    private final Reading initial;
    private boolean escapesInSession;
    private boolean escapes;

    BackslashSetting(Reading initial) {
        this.initial = initial;
        this.escapes = initial.backslashEscapes();
        this.escapesInSession = escapes;
    }

    /** Returns the reading for the rest of the script, if the statement between the offsets changes it. */
    Optional<Reading> after(String text, int from, int to) {
        boolean before = escapes;
        if (to - from <= MAX_LENGTH) {
            if (initial.database().backslashEscapes()) {
                onMySql(text.substring(from, to));
            } else if (initial.escapeStrings()) {
                onPostgreSql(text.substring(from, to));
            }
        }
        return escapes == before ? Optional.empty() : Optional.of(initial.withBackslashEscapes(escapes));
    }

    private void onPostgreSql(String statement) {
        Matcher setting = POSTGRESQL.matcher(statement);
        if (setting.lookingAt()) {
            // The groups are LOCAL, which lasts until the transaction ends, and a value that means "off".
            escapes = setting.group(2) != null;
            escapesInSession = setting.group(1) == null ? escapes : escapesInSession;
        } else if (TRANSACTION_END.matcher(statement).lookingAt()) {
            escapes = escapesInSession;
        }
    }

    private void onMySql(String statement) {
        Matcher setting = MYSQL.matcher(statement);
        if (!setting.matches()) {
            return;
        }
        String value = setting.group(1).toUpperCase(Locale.ROOT);
        if (value.contains("NO_BACKSLASH_ESCAPES")) {
            // REPLACE(@@sql_mode, 'NO_BACKSLASH_ESCAPES', '') removes the mode.
            escapes = value.contains("REPLACE") || value.contains("LIST_DROP");
        } else if (!value.contains("@@SQL_MODE") && !value.contains("@@SESSION.SQL_MODE")) {
            escapes = true;
        }
    }
}
