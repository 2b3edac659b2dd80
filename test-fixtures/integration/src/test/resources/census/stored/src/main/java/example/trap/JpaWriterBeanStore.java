package example.trap;

import jakarta.persistence.EntityManagerFactory;
import org.springframework.batch.infrastructure.item.database.JpaItemWriter;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

@Component
public class JpaWriterBeanStore {
    @Bean
    JpaItemWriter<Account> jpaWriter(EntityManagerFactory factory) {
        return new JpaItemWriter<>(factory);
    }
}
