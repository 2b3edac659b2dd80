package dev.fencing.runtime.boot;

import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.spring.FencingDataSourcePostProcessor;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.log.LogAccessor;

/** Wraps the application's pools, for jobs and for non-job writers. */
@Configuration(proxyBeanMethods = false)
final class PoolConfiguration {
    private PoolConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    static FencingDataSourcePostProcessor fencingDataSources() {
        return new FencingDataSourcePostProcessor();
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider")
    static BeanPostProcessor fencingPoolMetadata() {
        return new PoolMetadata();
    }

    /** Gives Boot's pool metrics the pool itself. They read its fields, which are empty in a proxy. */
    private static final class PoolMetadata implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof DataSourcePoolMetadataProvider provider
                    ? (DataSourcePoolMetadataProvider)
                            dataSource -> provider.getDataSourcePoolMetadata(pool(dataSource))
                    : bean;
        }

        private static DataSource pool(DataSource dataSource) {
            try {
                return dataSource.isWrapperFor(FencingDataSource.class)
                        ? JobAccess.pool(dataSource.unwrap(FencingDataSource.class))
                        : dataSource;
            } catch (SQLException | RuntimeException e) {
                new LogAccessor(PoolConfiguration.class).debug(e, "A DataSource could not be unwrapped for metrics.");
                return dataSource;
            }
        }
    }
}
