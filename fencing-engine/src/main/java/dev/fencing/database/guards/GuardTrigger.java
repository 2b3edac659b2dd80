package dev.fencing.database.guards;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A guard's trigger, either as it would be generated or as it was read from a live database.
 *
 * @param name the trigger's name, in lower case
 * @param event when it fires, such as {@code BEFORE DELETE}
 * @param condition {@code FOR EACH …}, with the {@code WHEN} clause if there is one
 * @param body the code that it runs
 * @param enabled whether it fires in ordinary sessions
 */
public record GuardTrigger(String name, String event, String condition, String body, boolean enabled) {

    /**
     * Matches the parts of a {@code WHEN} condition that PostgreSQL prints differently from how they were written:
     * quotes, implicit casts, and {@code NEW.} and {@code OLD.} in lower case.
     */
    private static final Pattern POSTGRESQL_FORMATTING = Pattern.compile("\"|::text|::numeric|\\b(?:new|old)\\.");

    /** Creates a trigger that is enabled. */
    public GuardTrigger(String name, String event, String condition, String body) {
        this(name, event, condition, body, true);
    }

    /** Whether two triggers have the same definition, apart from formatting. */
    public boolean matches(GuardTrigger other) {
        return normalized().equals(other.normalized());
    }

    private String normalized() {
        String head = POSTGRESQL_FORMATTING
                .matcher(event + " " + condition)
                .replaceAll(match -> match.group().endsWith(".") ? match.group().toUpperCase(Locale.ROOT) : "");
        return (name + " " + head + " " + body.strip()).replaceAll("\\s+", " ").replace("( ", "(");
    }
}
