package dev.fencing.runtime.internal.startup;

import dev.fencing.runtime.StartupFinding;

/** The findings of the startup check. Users write the names of these records in {@code ignored-findings}. */
public sealed interface StartupProblem extends StartupFinding {

    /**
     * A required table is missing. Its columns are not checked.
     *
     * <p>Usually a migration has not run.
     */
    record MissingTable(String table, String reason) implements StartupProblem {
        @Override
        public String message() {
            return table + " cannot be read: " + reason;
        }
    }

    /** The database user may not use a table. MySQL and MariaDB also answer so if the table does not exist. */
    record MissingPrivilege(String table, String privilege, String reason) implements StartupProblem {
        @Override
        public String message() {
            return "the database user lacks a privilege for " + privilege + " on " + table
                    + ": grant it, and the use of the" + " table's schema (" + reason + ")";
        }
    }

    /**
     * A required column is missing.
     *
     * <p>Usually a migration has not run.
     */
    record MissingColumn(String table, String column, String reason) implements StartupProblem {
        @Override
        public String message() {
            return table + "." + column + " cannot be read: " + reason;
        }
    }

    /** An epoch column may be null: {@code NULL < 5} is unknown, so such a row can never be written again. */
    record NullableEpoch(String table, String column) implements StartupProblem {
        @Override
        public String message() {
            return table + "." + column + " may be NULL, and a row whose epoch is NULL can never be written again: "
                    + "declare it NOT NULL DEFAULT 0";
        }
    }

    /**
     * A table's storage engine has no transactions, so the fence cannot roll a stale write back.
     *
     * <p>For a table that is not protected, this is only a warning.
     */
    record NonTransactionalTable(String table, String engine) implements StartupProblem {
        @Override
        public String message() {
            return table + " uses the " + engine + " engine, which cannot roll back, so the writes of a stale worker"
                    + " persist: ALTER TABLE " + table + " ENGINE = InnoDB";
        }
    }

    /** The driver counts changed rows instead of matched rows, so a write that changes nothing looks rejected. */
    record ChangedRowsCounted() implements StartupProblem {
        @Override
        public String message() {
            return "the driver counts changed rows instead of matched rows, so a write that changes nothing"
                    + " costs a locking read: switch off useAffectedRows";
        }
    }

    /**
     * The driver reports no update counts for a batch, so fenced-out entries cannot be identified.
     *
     * <p>Boot reports this only if {@code fencing.runtime.epoch-tables} is set.
     */
    record UnreportedBatchCounts() implements StartupProblem {
        @Override
        public String message() {
            return "the driver rewrites batches and does not report their counts, so FencedBatch would"
                    + " fail: switch off reWriteBatchedInserts, useBulkStmts or rewriteBatchedStatements";
        }
    }

    /**
     * A trigger or rule may discard writes, which then report 0 rows despite a valid epoch.
     *
     * <p>That includes one that restores the old row.
     */
    record SwallowingTrigger(String table, String name) implements StartupProblem {
        @Override
        public String message() {
            return name + " on " + table + " may discard writes, which then report 0 rows despite a valid epoch";
        }
    }

    /** A collation treats different job keys as equal, so a message can be lost as a duplicate. */
    record MergingKeys(String table, String column, String collation) implements StartupProblem {
        @Override
        public String message() {
            return table + "." + column + " has the collation " + collation
                    + ", which may ignore case, accents or trailing spaces in job keys: use a binary, no-pad"
                    + " collation";
        }
    }

    /** A shared counter may issue epochs out of order. */
    record UnorderedCounter(String counter, String setting) implements StartupProblem {
        @Override
        public String message() {
            return "the shared counter " + counter + " has " + setting + ", so a later claim can get an older epoch:"
                    + " ALTER SEQUENCE " + counter + " INCREMENT 1 CACHE 1 NO CYCLE";
        }
    }

    /**
     * Commits are not durable. A crash can lose claims and reissue their epochs, giving two workers the same token.
     *
     * <p>The cause is {@code synchronous_commit = off}, {@code fsync = off}, or {@code innodb_flush_log_at_trx_commit}
     * set to 0 or 2.
     */
    record ForgetfulCommits(String setting, String value) implements StartupProblem {
        @Override
        public String message() {
            return setting + " is " + value
                    + ", so a server crash can lose claims and reissue their epochs: make commits durable, at"
                    + " least for claims";
        }
    }

    /**
     * The driver repeats a transaction on a new connection without looking at the result of its claim check.
     *
     * <p>The cause is the option {@code transactionReplay} of MariaDB's driver. It can repeat a transaction whose
     * session a successor has ended.
     */
    record TransactionReplay() implements StartupProblem {
        @Override
        public String message() {
            return "the driver replays a transaction after it reconnects, even one that a successor has ended:"
                    + " switch off transactionReplay";
        }
    }

    /** The server speaks the protocol of a supported database, but is another engine, whose locks may differ. */
    record UntestedEngine(String version) implements StartupProblem {
        @Override
        public String message() {
            return "the server (" + version + ") only passes for PostgreSQL or MySQL. The fence needs their row locks,"
                    + " and takeovers their advisory locks: use a supported database";
        }
    }

    /** A node of a Galera cluster answers reads before it has applied the commits of other nodes. */
    record UnsynchronisedReads() implements StartupProblem {
        @Override
        public String message() {
            return "this Galera node may answer a read before it has applied another node's commit, so a job could miss"
                    + " what its predecessor did: set wsrep_sync_wait to 1, for example with sessionVariables=wsrep_sync_wait=1 in the URL";
        }
    }
}
