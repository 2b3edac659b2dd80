package dev.fencing.input.liquibase;

import dev.fencing.input.format.DocumentNode;
import dev.fencing.sql.SqlText;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Liquibase's {@code objectQuotingStrategy}. Which names it quotes depends on the database, so the SQL that stands for
 * a change only carries the strategy, in a comment.
 */
public enum ObjectQuoting {
    /** The default: on PostgreSQL, a name in mixed case is quoted. */
    LEGACY,
    QUOTE_ALL_OBJECTS,
    QUOTE_ONLY_RESERVED_WORDS;

    private static final String ATTRIBUTE = "objectQuotingStrategy";

    /** Returns the strategy of a translated {@code createTable} or {@code renameTable}; empty for other SQL. */
    public static Optional<ObjectQuoting> in(SqlText sql) {
        return Stream.of(values())
                .filter(each ->
                        sql.length() > each.comment().length() && sql.text().endsWith(each.comment()))
                .findFirst();
    }

    /** Whether Liquibase quotes this name on a database. */
    public boolean quotes(String name, String dialect) {
        boolean mixedCase = !name.equals(name.toLowerCase(Locale.ROOT)) && !name.equals(name.toUpperCase(Locale.ROOT));
        return this == QUOTE_ALL_OBJECTS || (mixedCase && dialect.equals("postgresql"));
    }

    /** Returns the strategy that a changelog or changeSet sets. In YAML, a changelog sets it in a list entry. */
    static ObjectQuoting of(DocumentNode node, ObjectQuoting otherwise) {
        Optional<String> value = node.value(ATTRIBUTE)
                .or(() -> node.children(ATTRIBUTE).stream()
                        .map(entry -> entry.text().text().strip())
                        .findFirst());
        return Stream.of(values())
                .filter(each -> value.filter(each.name()::equalsIgnoreCase).isPresent())
                .findFirst()
                .orElse(otherwise);
    }

    String comment() {
        return " /* " + ATTRIBUTE + "=" + name() + " */";
    }
}
