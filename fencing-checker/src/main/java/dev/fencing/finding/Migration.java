package dev.fencing.finding;

import dev.fencing.sql.SqlSource;
import java.util.List;

/**
 * One migration: a Flyway file or a Liquibase changeSet.
 *
 * @param name its name in the migration tool
 * @param texts its SQL, in order
 * @param undoing its Flyway undo migrations or Liquibase rollbacks
 * @param timing when it can run
 */
public record Migration(String name, List<SqlSource> texts, List<SqlSource> undoing, Timing timing) {

    /** When a migration can run, relative to the other migrations in the same list. */
    public enum Timing {
        /** The migration runs once, after the migrations that are listed before it. */
        IN_ORDER,
        /** The migration runs once, but possibly after migrations that are listed later. */
        OUT_OF_ORDER,
        /** The migration runs in its listed position, and can run again in later deployments. */
        REPEATED
    }

    public Migration {
        texts = List.copyOf(texts);
        undoing = List.copyOf(undoing);
    }

    /** Creates a migration that runs once, in order, and has no undo script. */
    public Migration(String name, List<SqlSource> texts) {
        this(name, texts, List.of(), Timing.IN_ORDER);
    }
}
