package dev.fencing.runtime.spring;

import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.internal.fence.Fences;
import dev.fencing.runtime.internal.fence.ThreadScope;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.startup.TestRunners;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;

/**
 * For tests: guards treat every connection that is borrowed outside a job as that of a non-job writer, so that fixtures
 * can write fenced tables. Jobs stay fenced. A {@code @FencedJob} method that a {@code @Transactional} test calls joins
 * the test's transaction. In Boot, {@code fencing.test.allow-fixtures=true} registers it.
 */
public final class FixtureWritesPostProcessor implements BeanPostProcessor, Ordered {

    /** The classes through which the core calls job code. A thread is in a job if one of them is on its stack. */
    private static final Set<String> JOB_RUNNERS = Set.of(LeaseKeeper.class.getName(), Fences.class.getName());

    private static final Advisor DECLARE =
            new DefaultPointcutAdvisor((MethodInterceptor) FixtureWritesPostProcessor::borrow);

    /**
     * Creates the post-processor.
     *
     * @throws IllegalStateException unless a test runner is starting the application
     */
    public FixtureWritesPostProcessor() {
        if (!TestRunners.isCalledByTest()) {
            throw new IllegalStateException(
                    "fencing.test.allow-fixtures lets all code outside jobs pass the guards, and no test"
                            + " has started this application. Set it only in the configuration under src/test/resources."
                            + " That file also works with spring-boot:test-run and bootTestRun.");
        }
    }

    /** Runs first, so that it gets the pool before another post-processor wraps it. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return PoolProxies.advise(bean, DECLARE);
    }

    private static @Nullable Object borrow(MethodInvocation call) throws Throwable {
        Object result = call.proceed();
        if (result instanceof Connection connection) {
            try {
                declare(connection, !isInJob());
            } catch (SQLException | RuntimeException failure) {
                try (connection) {
                    throw failure;
                }
            }
        }
        return result;
    }

    /** A job that has joined a test's transaction counts as a fixture, since that transaction is not fenced. */
    private static boolean isInJob() {
        return ThreadScope.isInJob()
                || StackWalker.getInstance()
                        .walk(frames -> frames.filter(
                                        frame -> JOB_RUNNERS.contains(frame.getClassName()) || isJoinedTest(frame))
                                .findFirst())
                        .filter(frame -> !isJoinedTest(frame))
                        .isPresent();
    }

    private static boolean isJoinedTest(StackWalker.StackFrame frame) {
        return frame.getClassName().equals(FencedTransactions.class.getName())
                && frame.getMethodName().equals("joinTestTransaction");
    }

    /**
     * Sets or clears the session's flag by which guards recognise a non-job writer. This runs whenever a connection is
     * borrowed, so nothing has to be reset when it is returned.
     */
    private static void declare(Connection connection, boolean isFixture) throws SQLException {
        switch (connection.getMetaData().getDatabaseProductName()) {
            case "PostgreSQL" -> {
                // Use auto-commit mode, because a rollback would undo a SET that is made in a transaction.
                boolean autoCommit = connection.getAutoCommit();
                connection.setAutoCommit(true);
                Jdbc.execute(connection, isFixture ? "SET fencing.non_job = 'on'" : "SET fencing.non_job = ''");
                connection.setAutoCommit(autoCommit);
            }
            case "MySQL", "MariaDB", "H2" ->
                Jdbc.execute(connection, isFixture ? "SET @fencing_non_job = 1" : "SET @fencing_non_job = NULL");
            default -> {
                // There are no guards for other databases.
            }
        }
    }
}
