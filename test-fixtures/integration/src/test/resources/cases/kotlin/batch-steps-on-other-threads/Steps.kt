package com.example.depot

import javax.sql.DataSource
import org.springframework.batch.core.Step
import org.springframework.batch.core.step.builder.StepBuilder
import org.springframework.batch.item.Chunk
import org.springframework.batch.item.ItemWriter
import org.springframework.batch.item.database.JdbcBatchItemWriter
import org.springframework.batch.item.database.builder.JdbcBatchItemWriterBuilder
import org.springframework.batch.repeat.RepeatStatus
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.core.task.TaskExecutor
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.transaction.PlatformTransactionManager

@Configuration
class Steps {
    class Closer(private val jdbc: JdbcTemplate) : ItemWriter<Long> {
        // expect: UnfencedWrite
        override fun write(ids: Chunk<out Long>) {
            ids.forEach { jdbc.update("UPDATE parcel SET open = false WHERE id = ?", it) }
        }
    }

    // expect: UnfencedWrite
    @Bean
    fun purge(builder: StepBuilder, manager: PlatformTransactionManager, jdbc: JdbcTemplate, threads: TaskExecutor): Step =
        builder
            .tasklet({ _, _ ->
                jdbc.update("DELETE FROM parcel")
                RepeatStatus.FINISHED
            }, manager)
            .taskExecutor(threads)
            .build()

    // expect: UnfencedWrite
    @Bean
    fun reopen(pool: DataSource): JdbcBatchItemWriter<Long> =
        JdbcBatchItemWriterBuilder<Long>()
            .dataSource(pool)
            .sql("UPDATE parcel SET open = true")
            .build()
}
