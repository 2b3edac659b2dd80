/**
 * Follows the transactions of an application's own code: where they begin and end, which claims they have checked, and
 * which locks they hold. {@code interpreter.Interpreter} explains the method. This package has only the results that
 * the checks report, such as a {@code Gap}.
 *
 * <p>A write is fenced if every way on which it commits has a successful check of its own claim, in the same
 * transaction. That rests on these premises. Each needs evidence, and without it the write is reported. Where a class
 * assumes something instead, as {@code claimcheck.ClaimKeys} does, it says so.
 *
 * <ol>
 *   <li>The statement locks the job's row and compares its epoch: {@code JobRowCheck}, on the SQL that
 *       {@code statements.ExecutedSql} finds.
 *   <li>It is given the epoch of one claim: {@code claimcheck.CheckedClaims}. The packages {@code checks.epochs} and
 *       {@code claims.methods} show that this epoch comes from a claim, and that the claim was won.
 *   <li>It is given the key of that claim: {@code claimcheck.ClaimKeys}.
 *   <li>The code has seen that it found the row: {@code claimcheck.ClaimCheckValues} and {@code state.KnownValues}.
 *   <li>The written values are those of the same job: {@code proofs.CheckedCommitGoal}, with
 *       {@code proofs.MixedOperands} for callers and {@code model.FieldsBetweenJobs} for fields.
 *   <li>The call passes a proxy: {@code ProxyTracer} in {@code jobs.execution}.
 *   <li>That proxy begins a transaction, and no advice interferes: {@code jobs.spring.ProxyReader} and
 *       {@code jobs.spring.Aspects}.
 *   <li>Both statements run on the connection of that transaction: {@code jobs.spring.TransactionWiring} and
 *       {@code interpreter.ConnectionCalls}.
 *   <li>They run before it ends: {@code interpreter.Boundaries}, {@code interpreter.TransactionEnds} and
 *       {@code interpreter.InPlaceCallbacks}.
 *   <li>No exception leads past the check to a commit: {@code interpreter.PossibleExceptions} and
 *       {@code jobs.spring.TransactionRules}.
 *   <li>All of this holds for every method that a call may run: {@code interpreter.SourceCalls} and
 *       {@code interpreter.CalleeSelection}.
 * </ol>
 */
@NullMarked
package dev.fencing.java.claims.transactions;

import org.jspecify.annotations.NullMarked;
