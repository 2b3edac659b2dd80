package dev.fencing.runtime;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table, column and status names of a job table, which has one row per job. See {@code docs/runtime.md} for the
 * DDL.
 *
 * <p>A <em>pending</em> job is due at its {@code run_at}. It is then <em>claimed</em> under a lease, and ends as
 * <em>done</em> or <em>failed</em>. Immutable.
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

    String epochColumn() {
        return names.epoch;
    }

    String statusColumn() {
        return names.status;
    }

    String claimedStatus() {
        return names.claimed;
    }

    boolean isDone(String status) {
        return status.equals(names.done);
    }

    boolean isEnded(String status) {
        return isDone(status) || status.equals(names.failed);
    }

    Set<String> columns() {
        return Set.of(names.id, names.status, names.epoch, names.lease, names.runAt, names.worker);
    }

    String leaseColumn() {
        return names.lease;
    }

    String runAtColumn() {
        return names.runAt;
    }

    String idColumn() {
        return names.id;
    }

    /**
     * Replaces placeholders such as {@code {jobs}}, {@code {id}} and {@code {claimed}} with this table's names. They
     * let each statement be written as readable SQL in one piece.
     */
    String sql(String statement) {
        return fill(statement, OptionalInt.empty());
    }

    /**
     * As {@link #sql(String)}, and replaces {@code {limit}} with a literal, so that the planner knows the row count.
     */
    String sql(String statement, int limit) {
        return fill(statement, OptionalInt.of(limit));
    }

    private String fill(String statement, OptionalInt limit) {
        String sql = statement
                .replace("{jobs}", names.table)
                .replace("{id}", names.id)
                .replace("{status}", names.status)
                .replace("{epoch}", names.epoch)
                .replace("{lease}", names.lease)
                .replace("{run_at}", names.runAt)
                .replace("{worker}", names.worker)
                .replace("{pending}", "'" + names.pending + "'")
                .replace("{claimed}", "'" + names.claimed + "'")
                .replace("{done}", "'" + names.done + "'")
                .replace("{failed}", "'" + names.failed + "'")
                .replace("{counter}", names.sharedCounter);
        return limit.isPresent() ? sql.replace("{limit}", Integer.toString(limit.getAsInt())) : sql;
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
