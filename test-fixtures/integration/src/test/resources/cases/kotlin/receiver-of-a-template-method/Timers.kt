package com.example.depot

import dev.fencing.annotations.FencedJob
import java.util.function.Consumer
import org.springframework.beans.factory.annotation.Qualifier
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled

abstract class Timer {
    abstract fun work(tenant: String)

    fun direct(tenant: String = "a") = work(tenant)

    fun byReference() = listOf("a").forEach(::work)

    fun inAnonymousClass() = listOf("a").forEach(object : Consumer<String> {
        override fun accept(tenant: String) = work(tenant)
    })
}

class Purge(private val jdbc: JdbcTemplate) : Timer() {
    override fun work(tenant: String) {
        jdbc.update("DELETE FROM parcel")
    }

    @Scheduled(fixedDelay = 1000)
    fun tick() {
        // expect: UnfencedWrite
        direct()

        // expect: UnfencedWrite
        byReference()

        // expect: UnfencedWrite
        inAnonymousClass()
    }
}

class Report : Timer() {
    override fun work(tenant: String) = Unit

    // expect: none
    @Scheduled(fixedDelay = 1000)
    fun tick() {
        super.direct("a")
        direct()
        byReference()
        inAnonymousClass()
        repeat(1) { direct() }
    }
}

/** Only one subclass uses another pool. */
open class Store(jdbc: JdbcTemplate) {
    open val template = jdbc

    fun clear() {
        template.update("DELETE FROM parcel")
    }
}

class Parcels(jdbc: JdbcTemplate) : Store(jdbc)

class Archive(jdbc: JdbcTemplate, @Qualifier("archive") override val template: JdbcTemplate) : Store(jdbc)

open class Job(private val parcels: Parcels, private val archive: Archive) {
    @FencedJob("clear", transactions = FencedJob.Transactions.ONE)
    open fun run() {
        // expect: none
        parcels.clear()

        // expect: UnfencedWrite
        archive.clear()

        // expect: none
        checked(parcels::clear)
    }

    private fun checked(work: (() -> Unit)?) {
        work ?: return
        requireNotNull(work) { "work" }
        work()
    }
}
