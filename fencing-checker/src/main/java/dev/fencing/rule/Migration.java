package dev.fencing.rule;

import dev.fencing.sql.SqlSource;
import java.util.List;

/**
 * One step of a history: a Flyway file, a Liquibase changeSet.
 *
 * @param name as the tool shows it
 * @param texts what it runs, in order
 * @param undoing what takes it back, run only by hand: Flyway's undo migrations, Liquibase's rollbacks
 * @param timing when it can run
 */
public record Migration(String name, List<SqlSource> texts, List<SqlSource> undoing, Timing timing) {

    /** When a migration can run, relative to the others of its history. */
    public enum Timing {
        /** Once, after those before it. */
        IN_ORDER,
        /** Once, but possibly after later ones. */
        OUT_OF_ORDER,
        /** In order, and again in later deployments. */
        REPEATED
    }

    public Migration {
        texts = List.copyOf(texts);
        undoing = List.copyOf(undoing);
    }

    /** A step that runs once, in order. */
    public Migration(String name, List<SqlSource> texts, List<SqlSource> undoing) {
        this(name, texts, undoing, Timing.IN_ORDER);
    }

    /** A step that nothing takes back. */
    public Migration(String name, List<SqlSource> texts) {
        this(name, texts, List.of());
    }
}
