package dev.fencing.runtime.boot;

import dev.fencing.runtime.spring.SpringBatchPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Lets jobs restart the Spring Batch jobs of their earlier runs, if Spring Batch is on the class path. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.batch.core.repository.JobRepository")
final class SpringBatchConfiguration {
    private SpringBatchConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    static SpringBatchPostProcessor fencingSpringBatch() {
        return new SpringBatchPostProcessor();
    }
}
