package depot

import dev.fencing.annotations.*
import kotliquery.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service
class Desk(private val jdbc: JdbcTemplate, private val session: Session) {
    @Scheduled(fixedDelay = 1)
    fun purge(): Count = Count(jdbc.update("DELETE FROM crate WHERE age > 30"))

    @Scheduled(fixedDelay = 1)
    fun drop() = using(session) { it.run(queryOf("DELETE FROM crate WHERE age > ?", 60).asUpdate) }

    @Scheduled(fixedDelay = 1)
    fun label() = jdbc.update("UPDATE crate SET label = 'old 📦'")

    fun free() = session.update(queryOf("DELETE FROM seat WHERE id = ?", 1))

    @FencedWrite("seat")
    fun sell(id: Long, @FencingEpoch epoch: Long): Int =
        jdbc.update("UPDATE seat s SET label = 'sold 🎉', writer_epoch = ? WHERE s.class_id = ?", epoch, id)
}
