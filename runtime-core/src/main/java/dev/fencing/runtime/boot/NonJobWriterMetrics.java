package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.NonJobWriterPostProcessor;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The meter of non-job writers, which an application has even if it runs no jobs. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(MeterBinder.class)
final class NonJobWriterMetrics {

    @Bean
    MeterBinder fencingBackgroundWrites(ObjectProvider<NonJobWriterPostProcessor> writers) {
        return registry -> writers.ifUnique(counted -> FunctionCounter.builder(
                        "fencing.writes.background", counted, NonJobWriterPostProcessor::backgroundWrites)
                .description("Writes of non-job writers on threads that are neither in a job nor serving a request")
                .register(registry));
    }
}
