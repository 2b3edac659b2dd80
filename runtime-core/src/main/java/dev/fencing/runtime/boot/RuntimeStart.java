package dev.fencing.runtime.boot;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.StartupCheck;
import dev.fencing.runtime.UnsupportedDatabaseException;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.jdbc.NoDatabase;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import dev.fencing.runtime.internal.startup.TestRunners;
import dev.fencing.runtime.spring.FencedTransactions;
import dev.fencing.runtime.spring.InternalAccess;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.SpringProperties;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * Lets these applications start even if a bean of the runtime cannot be created:
 *
 * <ul>
 *   <li>a test that has no pool;
 *   <li>a test with {@code allow-fixtures} that has no reachable database or an unsupported one;
 *   <li>a training run, which exits before its timers start;
 *   <li>an application whose only jobs are Quartz classes, which it may never schedule. {@link QuartzJobCheck} stops it
 *       if it has scheduled one.
 * </ul>
 *
 * <p>The bean is then built on {@link NoDatabase}, so it can be injected, and each job throws. Only in a test without a
 * pool is a {@code @FencedJob} a plain call.
 */
final class RuntimeStart {

    interface Creation<T> {
        T create() throws SQLException;
    }

    interface StandIn<T> {
        T create(NoDatabase pool) throws SQLException;
    }

    private final ConfigurableListableBeanFactory beans;
    private final boolean isTest;
    private final boolean isTrainingRun;
    private final boolean hasOnlyQuartzJobs;
    private volatile @Nullable RefusingPool absent;

    RuntimeStart(ConfigurableApplicationContext context) {
        this.beans = context.getBeanFactory();
        this.isTest = TestSettings.isTest(context.getEnvironment());
        // Spring ignores this property in the Environment, and would go on running.
        this.isTrainingRun = "onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"));
        this.hasOnlyQuartzJobs = beans.containsBeanDefinition(QuartzJobScan.MARKER);
    }

    /** Creates a bean, or else its stand-in. After one failure, no further bean waits for the database. */
    <T> T create(Creation<T> real, StandIn<T> standIn) throws SQLException {
        RefusingPool pool = absent;
        if (pool == null) {
            try {
                return real.create();
            } catch (ForeignLeaseTableException e) {
                // The database answers, and other instances may be running the jobs on it.
                throw e;
            } catch (SQLException | RuntimeException e) {
                if (!isExpected(e) && !(hasOnlyQuartzJobs && mayStayIdle(e))) {
                    Optional<RuntimeException> withoutUrl = QuotedUrls.hide(e);
                    if (withoutUrl.isPresent()) {
                        throw withoutUrl.get();
                    }
                    throw e;
                }
                pool = withoutDatabase(e);
                absent = pool;
            }
        }
        return standIn.create(pool);
    }

    /** Returns why jobs cannot run, unless they can, or this start does not need them. */
    Optional<Exception> unexpectedFailure() {
        return Optional.ofNullable(absent)
                .filter(pool -> !isExpected(pool.cause))
                .map(RefusingPool::shown);
    }

    /** Returns a bean that another one needs. Spring does not record a provider's bean for the order of shutdown. */
    <T> T inject(ObjectProvider<T> provider, Class<T> type, String user) {
        T bean = provider.getObject();
        for (String name : beans.getBeanNamesForType(type, false, false)) {
            if (beans.containsSingleton(name)
                    && !beans.isCurrentlyInCreation(name)
                    && bean.equals(beans.getBean(name))) {
                beans.registerDependentBean(name, user);
            }
        }
        return bean;
    }

    /** The same for the pool. If the application may do without it, this throws unless its database answers. */
    DataSource injectPool(ObjectProvider<DataSource> provider, String user) {
        DataSource pool = inject(provider, DataSource.class, user);
        if (isTest || isTrainingRun || hasOnlyQuartzJobs) {
            DatabaseProbe.requireAnswer(pool);
        }
        return pool;
    }

    static Arbiter standInArbiter(NoDatabase pool) throws SQLException {
        return Arbiter.of(pool, JobTable.of(LeaseTableSetup.SHIPPED_NAME));
    }

    static FencedTransactions standInTransactions(NoDatabase pool) {
        return FencedTransactions.of(new DataSourceTransactionManager(pool), pool);
    }

    private RefusingPool withoutDatabase(Exception cause) {
        if (InternalAccess.isTestWithoutDataSource(beans)) {
            // The first plain call of a job is logged instead.
            return new RefusingPool(
                    "Fencing has started without a database, because this test has no DataSource."
                            + " Only a @FencedJob works without one. Mock this bean, or give the test a database.",
                    cause);
        }
        RefusingPool pool = new RefusingPool(
                "Fencing has started without a database, so every job throws until the application is restarted.",
                cause);
        System.getLogger(StartupCheck.class.getName())
                .log(Level.WARNING, pool.refusal().getMessage());
        return pool;
    }

    private boolean isExpected(Exception failure) {
        return isTrainingRun || (showsNoDatabase(failure) && (isTest || InternalAccess.isTestWithoutDataSource(beans)));
    }

    /**
     * After an outage, a job that is scheduled only later would go on throwing although the database is back. A test
     * that schedules no job may have no database at all.
     */
    private static boolean mayStayIdle(Exception failure) {
        return TestRunners.isCalledByTest()
                || Failures.causes(failure).stream().noneMatch(SQLException.class::isInstance);
    }

    /** Any other failure is a mistake in the set-up, which a test should show. */
    private static boolean showsNoDatabase(Exception failure) {
        return failure instanceof UnusableDatabaseException
                || failure instanceof UnsupportedDatabaseException
                || (failure instanceof BeansException && !(failure instanceof NoUniqueBeanDefinitionException));
    }

    private static final class RefusingPool extends AbstractDataSource implements NoDatabase {
        private final String message;
        private final Exception cause;

        RefusingPool(String message, Exception cause) {
            this.message = message;
            this.cause = cause;
        }

        @Override
        public IllegalStateException refusal() {
            return new IllegalStateException(
                    message + " The cause: "
                            + NestedExceptionUtils.getMostSpecificCause(shown()).getMessage(),
                    shown());
        }

        Exception shown() {
            return QuotedUrls.hide(cause).map(Exception.class::cast).orElse(cause);
        }

        @Override
        public Connection getConnection() {
            throw refusal();
        }

        @Override
        public Connection getConnection(String user, String password) {
            throw refusal();
        }
    }
}
