package com.example.museum

import dev.fencing.annotations.NonJobWriter
import org.springframework.batch.core.StepContribution
import org.springframework.batch.core.scope.context.ChunkContext
import org.springframework.batch.core.step.tasklet.Tasklet
import org.springframework.batch.item.Chunk
import org.springframework.batch.item.ItemWriter
import org.springframework.batch.repeat.RepeatStatus
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
@NonJobWriter(tables = ["exhibit"], reason = "edits by staff")
class Catalogue {

    @Autowired
    private lateinit var jdbc: JdbcTemplate

    @Transactional
    fun value(id: Long, cents: Long) {
        jdbc.update("UPDATE exhibit SET insured = ? WHERE id = ?", cents, id)
    }
}

data class Estimate(val id: Long, val cents: Long)

class Writer(private val catalogue: Catalogue) : ItemWriter<Estimate> {

    // expect: UnfencedWrite
    override fun write(estimates: Chunk<out Estimate>) = estimates.forEach { (id, cents) -> catalogue.value(id, cents) }
}

class Reset(private val catalogue: Catalogue) : Tasklet {

    // expect: UnfencedWrite
    override fun execute(step: StepContribution, chunk: ChunkContext): RepeatStatus {
        catalogue.value(1, 0)
        return RepeatStatus.FINISHED
    }
}
