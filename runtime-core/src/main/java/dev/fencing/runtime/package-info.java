/**
 * Claims jobs, renews leases and fences writes, so that a stale worker cannot overwrite newer data. Requires only JDBC.
 *
 * <p>In Spring, annotate the job with {@code @FencedJob}, and use {@link dev.fencing.runtime.CurrentJob} inside it.
 * Without Spring, start with {@link dev.fencing.runtime.NamedLeases} and {@link dev.fencing.runtime.FencingDataSource}.
 * For a queue of jobs, use {@link dev.fencing.runtime.Arbiter} and {@link dev.fencing.runtime.LeaseKeeper} directly.
 *
 * <p>A job needs both a lease and a fence. These give only the lease: {@code NamedLeases.runIfFree} for scheduled work,
 * {@code LeaseKeeper.run} for a claim from a queue, and {@link dev.fencing.runtime.MessageClaims} for a message. These
 * give the fence: {@code Execution.runInTransaction} for its connection, {@code FencedTransactions.runInTransaction}
 * for a Spring transaction, and {@code FencingDataSource.runFenced} for every commit of a library. The Spring bean
 * {@code FencedJobs} gives both, for settings that are known only at run time.
 *
 * <p>{@link dev.fencing.runtime.EffectLog} skips the steps that a job has already done.
 * {@link dev.fencing.runtime.FencedRead} reads a value that the job will write back.
 * {@link dev.fencing.runtime.PresentedEpoch} shows how to write in a transaction that a framework has begun.
 */
@NullMarked
package dev.fencing.runtime;

import org.jspecify.annotations.NullMarked;
