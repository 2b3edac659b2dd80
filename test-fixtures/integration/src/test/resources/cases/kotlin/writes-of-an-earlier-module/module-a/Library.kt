package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import org.apache.ibatis.annotations.Update
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled

class Dao(private val jdbc: JdbcTemplate) {
    fun close(id: Long = 1) {
        jdbc.update("UPDATE parcel SET open = false WHERE id = $id")
    }

    fun log() = println("Could not update parcel with this id.")
}

interface Rows {
    @Update("DELETE FROM parcel")
    fun purge()
}

interface Counter {
    fun close()
}

@NonJobWriter(tables = ["parcel"], reason = "the counter's web page")
open class WebCounter(private val dao: Dao) : Counter {
    override fun close() = dao.close()
}

abstract class Template {
    @Scheduled(cron = "@daily")
    fun run() = work()

    protected abstract fun work()
}

abstract class FencedTemplate {
    @FencedJob("template", transactions = FencedJob.Transactions.ONE)
    open fun run() = step()

    protected abstract fun step()
}
