package dev.fencing.sql.syntax.dialect;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import java.util.List;

/** Looks up the supported dialects by the names used in options. */
public final class DialectNames {

    private static final List<Dialect> ALL = List.of(SupportedDialect.values());

    private DialectNames() {}

    /** Returns the names of all dialects. */
    public static List<String> ids() {
        return ALL.stream().map(Dialect::id).toList();
    }

    /**
     * Returns the dialect with the given name. {@code auto} accepts whatever any database would run;
     * {@link #detect(SqlText)} narrows it when the whole text is available.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
     */
    public static Dialect named(String id) {
        for (Dialect dialect : ALL) {
            if (dialect.id().equalsIgnoreCase(id.strip())) {
                return dialect;
            }
        }
        String known = String.join(", ", ids());
        throw new IllegalArgumentException("Unknown dialect '" + id + "': use one of " + known + ".");
    }

    /** Guesses the dialect of a text; returns {@code auto} if the text suggests none or several. */
    public static Dialect detect(SqlText text) {
        return named(DialectHints.in(text.text()));
    }
}
