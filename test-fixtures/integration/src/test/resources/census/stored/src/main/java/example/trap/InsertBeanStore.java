package example.trap;

import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Component;

@Component
public class InsertBeanStore {
    @Bean
    SimpleJdbcInsert accountInsert(DataSource pool) {
        return new SimpleJdbcInsert(pool).withTableName("account");
    }

    @Bean
    SimpleJdbcInsert noteInsert(DataSource pool) {
        return new SimpleJdbcInsert(pool).withTableName("note");
    }
}
