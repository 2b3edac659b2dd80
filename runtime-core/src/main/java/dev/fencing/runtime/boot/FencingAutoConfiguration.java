package dev.fencing.runtime.boot;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.FencingListener;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.StartupCheck;
import dev.fencing.runtime.StartupFinding;
import dev.fencing.runtime.internal.metrics.FencingMetrics;
import dev.fencing.runtime.internal.renewal.SeparatePool;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import dev.fencing.runtime.internal.startup.StartupProblem;
import dev.fencing.runtime.internal.startup.TestRunners;
import dev.fencing.runtime.spring.FencedJobPostProcessor;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FencedTransactions;
import dev.fencing.runtime.spring.IsolationPostProcessor;
import dev.fencing.runtime.spring.NonJobWriterPostProcessor;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Configures named leases and fenced transactions if a bean or a Quartz job has a {@code @FencedJob} method, or
 * {@code fencing.runtime.enabled} is true. It is off otherwise, because an application that configures the runtime
 * itself may have no lease table.
 *
 * <p>The arbiter and keeper beans are looked up by name, not by type. An application's own {@code Arbiter} bean is
 * therefore never used, and leases do not end up in its job table.
 *
 * <p>Fencing looks for the lease table in the connection's schema, and then in those of
 * {@code spring.flyway.default-schema}, {@code spring.flyway.schemas} and {@code spring.liquibase.default-schema}. On
 * PostgreSQL and H2, it finally looks in all other schemas for a table that the database user may update. If it finds
 * one outside the service's own schema, the application does not start until {@code lease-table} names a table.
 *
 * <p>To replace a default bean, define one of type {@code NamedLeases}, {@code FencedTransactions} or
 * {@code FencedJobs}, or one named {@code fencingLeaseKeeper} or {@code fencingArbiter}. If you replace the arbiter,
 * run the startup check and register your {@code FencingListener} beans yourself.
 *
 * <p>Jobs and non-job writers may be part of a circular reference if Spring allows those. For ahead-of-time processing,
 * the {@code @Bean} method of a job, non-job writer or pool must declare its class, not an interface. Native images are
 * not tested.
 *
 * <p>At shutdown, Fencing renews a lease for as long as the scheduler waits for the job. If a bean that is neither a
 * scheduler, an executor nor a job waits for jobs, give it {@code @DependsOn("fencedJobs")}, so that Spring destroys it
 * before Fencing's runtime.
 */
@AutoConfiguration
@ConditionalOnClass(name = RuntimeCondition.SPRING_JDBC)
@Import({PoolConfiguration.class, SpringBatchConfiguration.class, NonJobWriterMetrics.class, EndpointConfiguration.class
})
@Conditional(RuntimeCondition.class)
@EnableConfigurationProperties(FencingProperties.class)
@Lazy(false)
public final class FencingAutoConfiguration {

    private static final String CREATING_PROPERTIES =
            "Without a migration tool, set fencing.runtime.create-lease-table=true."
                    + " If the service has its table in another schema, grant the privileges on that table."
                    + "\nIn tests, fencing.test.allow-fixtures=true creates the lease table."
                    + " Put it into src/test/resources/config/application.properties of every module whose tests start the"
                    + " application.";

    FencingAutoConfiguration() {}

    @Bean
    RuntimeStart fencingRuntimeStart(ConfigurableApplicationContext context) {
        return new RuntimeStart(context);
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean(name = "fencingArbiter")
    @DependsOnDatabaseInitialization
    Arbiter fencingArbiter(
            ObjectProvider<DataSource> dataSource,
            FencingProperties properties,
            ObjectProvider<FencingListener> listeners,
            ConfigurableApplicationContext context,
            RuntimeStart start)
            throws SQLException {
        Arbiter arbiter = start.create(
                () -> namingShardingSphere(start.injectPool(dataSource, "fencingArbiter"), properties, context),
                RuntimeStart::standInArbiter);
        for (FencingListener listener : listeners.orderedStream().toList()) {
            arbiter = arbiter.withListener(listener);
        }
        return arbiter;
    }

    @Bean
    RenewalPool fencingRenewalPool(
            FencingProperties properties, ConfigurableApplicationContext context, RuntimeStart start)
            throws SQLException {
        return start.create(() -> RenewalPool.of(properties, context), absent -> new RenewalPool(Optional.empty()));
    }

    @Bean
    static ConfigurationPropertiesBindHandlerAdvisor fencingPropertyCheck() {
        return PropertyCheck::new;
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean(name = "fencingLeaseKeeper")
    LeaseKeeper fencingLeaseKeeper(
            @Qualifier("fencingArbiter") Arbiter arbiter,
            @Qualifier("fencingRenewals") Optional<DataSource> bean,
            RenewalPool configured,
            RuntimeStart start)
            throws SQLException {
        return start.create(
                () -> checkedKeeper(arbiter, bean, configured),
                absent -> LeaseKeeper.of(RuntimeStart.standInArbiter(absent)));
    }

    @Bean
    @ConditionalOnMissingBean
    NamedLeases fencingNamedLeases(@Qualifier("fencingLeaseKeeper") LeaseKeeper keeper, FencingProperties properties) {
        Duration maxRunTime = properties.maxRunTime();
        return maxRunTime == null
                ? NamedLeases.of(keeper)
                : NamedLeases.of(keeper).withMaxRunTime(maxRunTime);
    }

    @Bean
    @ConditionalOnMissingBean
    FencedTransactions fencedTransactions(
            ObjectProvider<PlatformTransactionManager> manager,
            ObjectProvider<DataSource> dataSource,
            RuntimeStart start)
            throws SQLException {
        String name = "fencedTransactions";
        return start.create(
                () -> FencedTransactions.of(
                        start.inject(manager, PlatformTransactionManager.class, name),
                        pool(start.injectPool(dataSource, name))),
                RuntimeStart::standInTransactions);
    }

    @Bean
    @ConditionalOnMissingBean
    FencedJobs fencedJobs(NamedLeases leases, FencedTransactions transactions, FencingProperties properties) {
        return FencedJobs.of(leases, transactions, properties.workerName(), properties.lease());
    }

    @Bean
    ShutdownOrder fencingShutdownOrder(ConfigurableApplicationContext context) {
        return new ShutdownOrder(context);
    }

    /**
     * Registers the post-processor if {@link FencingInitializer} has not, as in a context that was not created by
     * {@code SpringApplication}.
     */
    @Bean
    @ConditionalOnMissingBean
    static FencedJobPostProcessor fencingJobMethods(
            ConfigurableApplicationContext context, ObjectProvider<FencedJobs> jobs) {
        return new FencedJobPostProcessor(context, jobs);
    }

    @Bean
    @ConditionalOnMissingBean
    static NonJobWriterPostProcessor fencingNonJobWriters(ObjectProvider<FencedTransactions> transactions) {
        return new NonJobWriterPostProcessor(transactions::getObject);
    }

    @Bean
    @ConditionalOnMissingBean
    static IsolationPostProcessor fencingIsolation() {
        return new IsolationPostProcessor();
    }

    /** Unwraps a transaction-aware proxy, because claims and renewals must not join the caller's transaction. */
    static DataSource pool(DataSource dataSource) {
        return dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
    }

    private static Arbiter namingShardingSphere(
            DataSource dataSource, FencingProperties properties, ConfigurableApplicationContext context)
            throws SQLException {
        if (!DatabaseProbe.isShardingSphere(dataSource)) {
            return checkedArbiter(dataSource, properties, context);
        }
        // Its rules decide which statements fail, so the application may yet start.
        System.getLogger(StartupCheck.class.getName()).log(Level.WARNING, DatabaseProbe.SHARDING_SPHERE);
        try {
            return checkedArbiter(dataSource, properties, context);
        } catch (SQLException | RuntimeException e) {
            // Added as suppressed, so that the root cause in the stack trace names the library.
            RuntimeException named = new UnusableDatabaseException(DatabaseProbe.SHARDING_SPHERE, null);
            named.addSuppressed(e);
            throw named;
        }
    }

    private static Arbiter checkedArbiter(
            DataSource dataSource, FencingProperties properties, ConfigurableApplicationContext context)
            throws SQLException {
        Environment environment = context.getEnvironment();
        boolean isTest = TestSettings.allowFixtures(environment);
        Optional<StartupPool> forTenants = StartupPool.ifNeeded(pool(dataSource));
        DataSource pool = forTenants.isPresent() ? forTenants.get() : pool(dataSource);
        Optional<String> found = LeaseTableChoice.find(pool, properties, environment);
        JobTable table = properties.table(found.orElse(properties.leaseTable()));
        Optional<String> advice =
                found.isPresent() ? Optional.empty() : create(pool, table, properties, context, isTest);
        check(pool, table, properties, isTest, advice);
        Arbiter arbiter = Arbiter.of(pool, table).withSessionTermination(properties.sessionTermination());
        forTenants.ifPresent(StartupPool::started);
        return arbiter;
    }

    private static LeaseKeeper checkedKeeper(Arbiter arbiter, Optional<DataSource> bean, RenewalPool configured) {
        Optional<DataSource> renewals = configured.pool().or(() -> bean);
        if (renewals.isEmpty()) {
            return LeaseKeeper.of(arbiter);
        }
        LeaseKeeper keeper = LeaseKeeper.of(arbiter, renewals.get());
        if (!(JobAccess.renewals(keeper).defaultConnections() instanceof SeparatePool separate)) {
            return keeper;
        }
        Optional<String> problem = separate.compare(
                Duration.ofSeconds(10),
                connection -> LeaseTableSetup.checkWrites(
                                connection, arbiter.jobs().name())
                        .stream()
                        .map(StartupFinding::message)
                        .findFirst());
        if (problem.isPresent()) {
            keeper.close();
            throw new IllegalStateException(
                    (configured.pool().isPresent() ? "fencing.runtime.renewal-url" : "The pool fencingRenewals")
                            + " must be able to write the application's lease table, but " + problem.get());
        }
        return keeper;
    }

    /** Creates the missing lease table if a property asks for that. Returns advice if it is still missing. */
    private static Optional<String> create(
            DataSource pool,
            JobTable table,
            FencingProperties properties,
            ConfigurableApplicationContext context,
            boolean isTest)
            throws SQLException {
        Optional<String> advice = properties.createLeaseTable()
                ? LeaseTableCreation.attempt(pool, properties, context.getClassLoader())
                : Optional.of(CREATING_PROPERTIES);
        if (advice.isEmpty() || !isTest) {
            return advice;
        }
        LeaseTableSetup setup = new LeaseTableSetup(pool);
        setup.create(table.name());
        Optional<String> counter = table.sharedCounter();
        if (counter.isPresent()) {
            setup.createCounter(counter.get());
        }
        return Optional.empty();
    }

    private static void check(
            DataSource dataSource,
            JobTable table,
            FencingProperties properties,
            boolean isTest,
            Optional<String> advice)
            throws SQLException {
        String problems = Stream.concat(
                        StartupCheck.run(dataSource, table, properties.rows()).stream(),
                        new LeaseTableSetup(dataSource).checkWrites(table.name()).stream())
                // Batch update counts matter only for tables with an epoch column. Named leases and fenced transactions
                // do not use them.
                .filter(finding -> !(finding instanceof StartupProblem.UnreportedBatchCounts
                        && properties.epochTables().isEmpty()))
                // Test databases are often started without durable commits.
                .filter(finding -> !(finding instanceof StartupProblem.ForgetfulCommits
                        && (isTest || TestRunners.isCalledByTest())))
                .filter(finding -> !properties
                        .ignoredFindings()
                        .contains(finding.getClass().getSimpleName()))
                .map(finding -> "\n  " + finding.getClass().getSimpleName() + ": " + finding.message())
                .collect(Collectors.joining());
        if (!problems.isEmpty()) {
            throw new IllegalStateException("The database is not ready for fencing:" + problems
                    + advice.map(text -> "\n" + text).orElse("")
                    + "\nThe goal fencing:migration, or in Gradle the task fencingMigration, writes the lease table. The runtime's jar has all table definitions in dev/fencing/runtime/schema."
                    + " Migrations must finish before this check, so do not run them in the background."
                    + " To accept a finding, add its name to fencing.runtime.ignored-findings.");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Metrics {

        @Bean
        @ConditionalOnMissingBean
        FencingMetrics fencingMetrics() {
            return new FencingMetrics();
        }
    }
}
