package dev.fencing.runtime;

/**
 * The counter that issued an epoch. Only epochs from the same counter can be compared.
 *
 * <p>A {@link PerJob} counter is enough for rows that only one job writes. Rows that several jobs write need a
 * {@link Shared} counter; {@code docs/epoch-predicate.md} explains why.
 */
public sealed interface EpochCounter {

    /**
     * The counter in one job's own row.
     *
     * @param database see {@link #database()}
     * @param table the job table
     * @param job the job
     */
    record PerJob(String database, String table, JobId job) implements EpochCounter {
        @Override
        public String toString() {
            return table + "/" + job;
        }
    }

    /**
     * A counter that many jobs draw from: a sequence or a one-row table, see {@link JobTable.Builder#sharedCounter}.
     *
     * @param database see {@link #database()}
     * @param name the name of the sequence or table
     */
    record Shared(String database, String name) implements EpochCounter {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Identifies the counter's database by a digest of its JDBC URL without options, its catalog and its schema. */
    String database();
}
