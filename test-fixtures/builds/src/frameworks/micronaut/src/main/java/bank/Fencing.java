package bank;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.LeaseKeeper;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.core.annotation.Order;
import io.micronaut.core.order.Ordered;
import io.micronaut.data.connection.jdbc.advice.DelegatingDataSource;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import javax.sql.DataSource;

@Factory
public class Fencing {
    // Runs first, so that Micronaut's transactions take their connections from the wrapper.
    @Singleton
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static class PoolWrapper implements BeanCreatedEventListener<DataSource> {
        @Override
        public DataSource onCreated(BeanCreatedEvent<DataSource> event) {
            return FencingDataSource.of(event.getBean());
        }
    }

    @Singleton
    @Bean(preDestroy = "close")
    LeaseKeeper keeper(DataSource dataSource) throws SQLException {
        DataSource pool = DelegatingDataSource.unwrapDataSource(dataSource);
        return LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")));
    }
}
