package dev.fencing.runtime.boot;

import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.JobOperations;
import dev.fencing.runtime.LeaseKeeper;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** The Actuator endpoint {@code fencing}. It is read-only unless its own property grants more. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
final class EndpointConfiguration {

    @Bean
    FencingEndpoint fencingEndpoint(@Qualifier("fencingLeaseKeeper") LeaseKeeper keeper, Environment environment) {
        String access = environment.getProperty("management.endpoint.fencing.access", "read-only");
        return access.equalsIgnoreCase("unrestricted")
                ? new FencingEndpoint.WithActions(JobOperations.of(keeper), JobAccess.runner(keeper))
                : new FencingEndpoint(JobOperations.of(keeper), JobAccess.runner(keeper));
    }
}
