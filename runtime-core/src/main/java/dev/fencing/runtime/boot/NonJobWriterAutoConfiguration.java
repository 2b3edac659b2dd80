package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.FencedTransactions;
import dev.fencing.runtime.spring.NonJobWriterPostProcessor;
import java.sql.Connection;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.log.LogAccessor;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Lets {@code @NonJobWriter} beans pass the guards in an application that runs no jobs itself. It needs no lease table.
 * The application has not asked for the runtime, so with an unsupported database or transaction manager this does
 * nothing instead of failing.
 */
@AutoConfiguration(after = FencingAutoConfiguration.class)
@ConditionalOnClass(name = RuntimeCondition.SPRING_JDBC)
@Import({PoolConfiguration.class, NonJobWriterMetrics.class})
@Conditional(RuntimeCondition.NonJobWriters.class)
final class NonJobWriterAutoConfiguration {

    private static final Set<String> GUARDED_DATABASES = Set.of("PostgreSQL", "MySQL", "MariaDB", "H2");

    @Bean
    @ConditionalOnMissingBean
    static NonJobWriterPostProcessor fencingNonJobWriters(
            ObjectProvider<PlatformTransactionManager> managers,
            ObjectProvider<DataSource> dataSources,
            Environment environment) {
        return new NonJobWriterPostProcessor(() -> {
            try {
                return transactions(managers.getIfUnique(), dataSources.getIfUnique());
            } catch (CannotGetJdbcConnectionException e) {
                // A test may call a writer whose repositories are mocks.
                if (TestSettings.allowFixtures(environment)) {
                    return null;
                }
                throw e;
            }
        });
    }

    private static @Nullable FencedTransactions transactions(
            @Nullable PlatformTransactionManager manager, @Nullable DataSource dataSource) {
        if (manager == null || dataSource == null || !supportsGuards(dataSource)) {
            return null;
        }
        try {
            return FencedTransactions.of(manager, FencingAutoConfiguration.pool(dataSource));
        } catch (IllegalStateException e) {
            new LogAccessor(NonJobWriterPostProcessor.class)
                    .info("Guards will refuse @NonJobWriter beans. " + e.getMessage());
            return null;
        }
    }

    private static boolean supportsGuards(DataSource dataSource) {
        return GUARDED_DATABASES.contains(new JdbcTemplate(dataSource)
                .execute((Connection connection) -> connection.getMetaData().getDatabaseProductName()));
    }
}
