package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.JobSchema;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table, column and status names of a job table, which has one row per job. See {@code docs/runtime.md} for the
 * DDL.
 *
 * <p>A <em>pending</em> job is due at its {@code run_at}. It is then <em>claimed</em> under a lease, and ends as
 * <em>done</em> or <em>failed</em>. Immutable.
 *
 * <p>To use an existing job table, add the columns and the two indexes of {@code jobs} that it lacks.
 * {@code JobTable.newBuilder} sets other names for the columns and statuses.
 *
 * <p>On MySQL and MariaDB, use {@code TIMESTAMP} columns, so that summer time does not affect leases. The runtime's
 * statements then run in UTC, as do the triggers and defaults that they fire. With {@code DATETIME}, give all sessions
 * the same fixed offset, such as {@code +00:00}. Give text keys a binary collation. The default ones treat {@code Job}
 * and {@code job} as one name, and MariaDB's ignore a trailing space.
 *
 * <p>If your own SQL updates a job by its id on PostgreSQL, write {@code CONCAT(status, '') = 'claimed'}. With a plain
 * comparison and outdated statistics, PostgreSQL scans the whole partial index.
 */
@CheckReturnValue
public final class JobTable {

    private final Builder names;

    private JobTable(Builder names) {
        this.names = names;
    }

    /**
     * Describes a table with the default columns ({@code id}, {@code status}, {@code lease_epoch},
     * {@code lease_expires_at}, {@code run_at}, {@code worker}) and statuses ({@code pending}, {@code claimed},
     * {@code done}, {@code failed}).
     *
     * @throws IllegalArgumentException if the name is not a plain identifier, optionally with a schema
     */
    public static JobTable of(String name) {
        return newBuilder(name).build();
    }

    /** Returns a builder that starts with the defaults of {@link #of}. */
    public static Builder newBuilder(String name) {
        return new Builder(name);
    }

    /** Returns the table name. */
    public String name() {
        return names.table;
    }

    /** Returns the shared counter's sequence or table, or empty for per-job counters. */
    public Optional<String> sharedCounter() {
        return names.sharedCounter.isEmpty() ? Optional.empty() : Optional.of(names.sharedCounter);
    }

    JobSchema schema() {
        return new JobSchema(
                name(),
                names.id,
                names.status,
                names.epoch,
                names.lease,
                names.runAt,
                names.worker,
                new JobSchema.Statuses(names.pending, names.claimed, names.done, names.failed),
                sharedCounter());
    }

    @Override
    public String toString() {
        return names.table;
    }

    /** Builds a {@link JobTable}. Setters throw {@link IllegalArgumentException} for an invalid name. */
    public static final class Builder {
        private final String table;
        private String id = "id";
        private String status = "status";
        private String epoch = "lease_epoch";
        private String lease = "lease_expires_at";
        private String runAt = "run_at";
        private String worker = "worker";
        private String pending = "pending";
        private String claimed = "claimed";
        private String done = "done";
        private String failed = "failed";
        private String sharedCounter = "";

        private Builder(String table) {
            this.table = Identifier.table(table);
        }

        private Builder(Builder other) {
            table = other.table;
            id = other.id;
            status = other.status;
            epoch = other.epoch;
            lease = other.lease;
            runAt = other.runAt;
            worker = other.worker;
            pending = other.pending;
            claimed = other.claimed;
            done = other.done;
            failed = other.failed;
            sharedCounter = other.sharedCounter;
        }

        /** Sets the primary key column: a bigint, UUID or text. */
        public Builder idColumn(String name) {
            id = Identifier.column(name);
            return this;
        }

        /** Sets the status column. */
        public Builder statusColumn(String name) {
            status = Identifier.column(name);
            return this;
        }

        /** Sets the column with the newest claim's epoch, {@code BIGINT NOT NULL DEFAULT 0}. */
        public Builder epochColumn(String name) {
            epoch = Identifier.column(name);
            return this;
        }

        /** Sets the column with the lease's expiry time by the database's clock, null for an unclaimed job. */
        public Builder leaseColumn(String name) {
            lease = Identifier.column(name);
            return this;
        }

        /** Sets the column with the time at which a pending job is due, by the database's clock. */
        public Builder runAtColumn(String name) {
            runAt = Identifier.column(name);
            return this;
        }

        /** Sets the column that records the last claimant, for diagnosis only. */
        public Builder workerColumn(String name) {
            worker = Identifier.column(name);
            return this;
        }

        /** Sets the four status values, which must differ. */
        public Builder statuses(String pending, String claimed, String done, String failed) {
            this.pending = Identifier.status(pending);
            this.claimed = Identifier.status(claimed);
            this.done = Identifier.status(done);
            this.failed = Identifier.status(failed);
            if (Stream.of(pending, claimed, done, failed).distinct().count() < 4) {
                throw new IllegalArgumentException("The four statuses must differ.");
            }
            return this;
        }

        /**
         * Uses one counter for all jobs, as needed if they write the same rows or ids are reused. The counter is a
         * sequence on PostgreSQL, and elsewhere a one-row table with a bigint column {@code epoch}.
         */
        public Builder sharedCounter(String name) {
            sharedCounter = Identifier.table(name);
            return this;
        }

        /** Builds the table description. */
        public JobTable build() {
            return new JobTable(new Builder(this));
        }
    }
}
