/**
 * Treats a row that is locked, tested and changed in Java as one statement.
 *
 * <pre>{@code
 * Job job = jobs.lock(claim.id());            // UPDATE jobs
 * if (job.epoch != claim.epoch()) return;     //    SET status = 'DONE'
 * job.status = DONE;                          //  WHERE id = :id AND epoch = :epoch
 * }</pre>
 *
 * <p>Both forms do the same, because nobody else can change the row between the lock and the commit. {@code RowQueries}
 * starts a {@code LockedRow}, {@code RowTests} adds its condition, and {@code RowAssignments} its assignments.
 * {@code proofs.EntityProof} and {@code proofs.ClaimChecksInJava} hand the result to the rules for SQL.
 */
@NullMarked
package dev.fencing.java.claims.transactions.rows;

import org.jspecify.annotations.NullMarked;
