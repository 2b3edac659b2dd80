package example

import dev.fencing.annotations.NonJobWriter
import kotlin.concurrent.thread
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jms.annotation.JmsListener
import org.springframework.web.bind.annotation.PostMapping

@NonJobWriter(tables = ["parcel"], reason = "edits in the web UI")
open class Parcels(private val jdbc: JdbcTemplate) {
    open fun close(id: Long = 1) {
        jdbc.update("UPDATE parcel SET open = false WHERE id = ?", id)
    }
}

class Depot(private val parcels: Parcels) {
    // expect: none
    @PostMapping("/close")
    fun fromTheWeb(id: Long) = parcels.close(id)

    // A message is delivered again while its first consumer is paused.
    // expect: UnfencedWrite
    @JmsListener(destination = "delivered")
    fun fromAQueue(id: Long) = parcels.close(id = id)

    // expect: UnfencedWrite
    fun start() {
        thread(isDaemon = true) {
            while (true) {
                parcels.close()
            }
        }
    }
}
