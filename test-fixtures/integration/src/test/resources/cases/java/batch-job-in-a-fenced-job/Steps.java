package com.example.depot;

import javax.sql.DataSource;
import org.springframework.batch.core.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.item.Chunk;
import org.springframework.batch.item.ItemWriter;
import org.springframework.batch.item.database.JdbcBatchItemWriter;
import org.springframework.batch.item.database.builder.JdbcBatchItemWriterBuilder;
import org.springframework.batch.repeat.RepeatStatus;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

class Steps {
    record Closer(JdbcTemplate jdbc) implements ItemWriter<Long> {
        // expect: none
        @Override
        public void write(Chunk<? extends Long> ids) {
            ids.forEach(id -> jdbc.update("UPDATE parcel SET open = false WHERE id = ?", id));
        }
    }

    // expect: none
    @Bean
    Step purge(StepBuilder builder, PlatformTransactionManager manager, JdbcTemplate jdbc) {
        return builder.tasklet((step, chunk) -> {
                    jdbc.update("DELETE FROM parcel");
                    return RepeatStatus.FINISHED;
                }, manager)
                .build();
    }

    // expect: none
    @Bean
    JdbcBatchItemWriter<Long> reopen(DataSource pool) {
        return new JdbcBatchItemWriterBuilder<Long>()
                .dataSource(pool)
                .sql("UPDATE parcel SET open = true")
                .build();
    }
}
