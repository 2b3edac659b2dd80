package com.example.depot

import dev.fencing.annotations.NonJobWriter
import io.awspring.cloud.sqs.annotation.SqsListener
import org.springframework.jdbc.core.JdbcTemplate

@NonJobWriter(tables = ["parcel"], reason = "edits in the web UI")
class Parcels(private val jdbc: JdbcTemplate) {
    @Volatile
    var running = false

    fun close(id: Long) {
        jdbc.update("UPDATE parcel SET open = false WHERE id = ?", id)
    }

    // expect: UnfencedWrite
    @SqsListener("lost")
    fun lost(id: Long) {
        jdbc.update("DELETE FROM parcel WHERE id = ?", id)
    }

    fun start() = Thread(::reap).start()

    // expect: UnfencedWrite
    private fun reap() {
        while (running) {
            jdbc.update("DELETE FROM parcel WHERE NOT open")
        }
    }
}
