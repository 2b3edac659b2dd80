package example

import dev.fencing.annotations.NonJobWriter
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.transaction.annotation.Transactional

@NonJobWriter(tables = ["wallet"], reason = "edits in the web UI")
open class Desk(private val jdbc: JdbcTemplate) {
    // expect: none
    @Transactional
    open fun credit(id: Long) {
        jdbc.update("UPDATE wallet SET balance = balance + 100 WHERE id = ?", id)
    }
}
