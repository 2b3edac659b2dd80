package com.example.depot

import dev.fencing.annotations.NonJobWriter
import org.springframework.jdbc.core.JdbcTemplate

class Dao(private val jdbc: JdbcTemplate) {
    fun close() {
        jdbc.update("UPDATE parcel SET open = false")
    }
}

@NonJobWriter(tables = ["parcel"], reason = "the counter's web page")
class Desk(private val dao: Dao) {
    fun close() = dao.close()
}
