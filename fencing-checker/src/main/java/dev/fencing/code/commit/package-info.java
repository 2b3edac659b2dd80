/**
 * Follows the transactions of an application's own code: where they begin and end, which claims they have checked, and
 * which locks they hold. {@link dev.fencing.code.commit.Interpreter} explains the method.
 *
 * <p>A write is fenced if every way on which it commits has a successful check of its own claim, in the same
 * transaction. That rests on these premises. Each needs evidence, and without it the write is reported.
 *
 * <ol>
 *   <li>The statement locks the job's row and compares its epoch: {@code JobRowCheck}, on the SQL that
 *       {@link dev.fencing.code.commit.ExecutedSql} finds.
 *   <li>It is given the epoch of one claim: {@link dev.fencing.code.commit.CheckedClaims}. The package
 *       {@code checks.claims} shows that this epoch comes from a claim, and that the claim was won.
 *   <li>It is given the key of that claim: {@link dev.fencing.code.commit.ClaimKeys}.
 *   <li>The code has seen that it found the row: {@link dev.fencing.code.commit.CheckResults} and
 *       {@link dev.fencing.code.commit.KnownValues}.
 *   <li>The written values are those of the same job: {@link dev.fencing.code.commit.WriteProof}, with
 *       {@link dev.fencing.code.commit.CallOperands} for callers and {@link dev.fencing.code.commit.Buffers} for
 *       fields.
 *   <li>The call passes a proxy: {@link dev.fencing.code.execution.Proxies}.
 *   <li>That proxy begins a transaction, and no advice interferes: {@link dev.fencing.code.commit.ProxyAdvice} and
 *       {@link dev.fencing.code.commit.Aspects}.
 *   <li>Both statements run on the connection of that transaction: {@link dev.fencing.code.commit.Wiring} and
 *       {@link dev.fencing.code.commit.ConnectionCalls}.
 *   <li>They run before it ends: {@link dev.fencing.code.commit.Boundaries} and
 *       {@link dev.fencing.code.commit.InPlaceCallbacks}.
 *   <li>No exception leads past the check to a commit: {@link dev.fencing.code.commit.Failures}.
 *   <li>All of this holds for every method that a call may run: {@link dev.fencing.code.commit.SourceCalls}.
 * </ol>
 *
 * <p>A row that is locked, tested and changed in Java is one statement. {@link dev.fencing.code.commit.RowQueries}
 * starts a {@link dev.fencing.code.commit.LockedRow}, {@link dev.fencing.code.commit.RowTests} adds its condition, and
 * {@link dev.fencing.code.commit.RowChanges} its assignments. {@link dev.fencing.code.commit.EntityProof} and
 * {@link dev.fencing.code.commit.JavaChecks} hand the result to the rules for SQL.
 */
@NullMarked
package dev.fencing.code.commit;

import org.jspecify.annotations.NullMarked;
