/**
 * Fenced transactions on Spring's transaction managers. Needs {@code spring-jdbc}; locked loads also need Hibernate.
 *
 * <h2>Without Boot</h2>
 *
 * <p>Define two beans with {@code FencedTransactions.of} and {@code FencedJobs.of}, and register these post-processors:
 *
 * <ul>
 *   <li>{@code FencedJobPostProcessor}. Without it, {@code @FencedJob} has no effect.
 *   <li>{@code NonJobWriterPostProcessor}, which lets {@code @NonJobWriter} beans pass the guards.
 *   <li>{@code IsolationPostProcessor}, which checks the isolation level of the methods that a job calls.
 *   <li>{@code FencingDataSourcePostProcessor}, unless you wrap the pools with {@code FencingDataSource.of}.
 * </ul>
 *
 * <p>If the pool is not wrapped, only the single transaction of a {@code ONE} job is fenced. Using {@code EACH} or
 * suspending that transaction then throws {@code IllegalStateException}, and a non-job writer must run in a
 * transaction.
 *
 * <h2>JTA</h2>
 *
 * <p>Jobs do not work with a JTA transaction manager, which commits where Fencing cannot see it. Make the primary
 * {@code DataSource} a pool that JTA does not manage, define the bean {@code FencedTransactions} with a JDBC or JPA
 * transaction manager for it, and begin no JTA transaction in a job. Non-job writers work under JTA.
 *
 * <h2>Tenants</h2>
 *
 * <p>If your {@code DataSource} chooses a database or schema by a thread-local value, each tenant has its own lease
 * table.
 *
 * <p>The running jobs of a tenant share a connection for renewals, which they borrow when they start, even if you have
 * a renewal pool.
 *
 * <ul>
 *   <li>Add one connection for each tenant that may run a job at the same time. Otherwise a job that outlasts its lease
 *       can be cancelled.
 *   <li>If the renewal connection breaks, the tenant's leases expire, unless another of its jobs starts.
 *   <li>An idle instance does not look for a tenant's expired leases. Fencing cannot resume a run in a tenant's lease
 *       table, and logs a warning. {@code WAIT} works.
 *   <li>On MySQL and MariaDB, switch databases with {@code setCatalog}, because a driver may not notice {@code USE}.
 *   <li>Hibernate's own multi-tenancy switches the schema after it has borrowed a connection. All tenants then share
 *       one lease table.
 *   <li>Boot's startup check sees only the default tenant. If an {@code AbstractRoutingDataSource} has none, it sees
 *       the first by name.
 * </ul>
 *
 * <p>If tenants have their own lease tables, the Actuator endpoint refuses to stop or pause a job. A router other than
 * {@code AbstractRoutingDataSource} is noticed only once the instance has run a tenant's job.
 */
@NullMarked
package dev.fencing.runtime.spring;

import org.jspecify.annotations.NullMarked;
