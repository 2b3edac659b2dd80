package com.example.depot

import dev.fencing.annotations.NonJobWriter
import dev.fencing.annotations.UnfencedWriteAllowed
import java.util.concurrent.Executor
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.web.bind.annotation.PostMapping

@Service
class Parcels(private val jdbc: JdbcTemplate) {
    // Two requests and an unknown caller give one finding.
    // expect: UnfencedWrite
    fun close() = jdbc.update("UPDATE parcel SET open = false")

    // expect: UnfencedWrite
    fun weigh(weight: Int = 1) = jdbc.update("UPDATE parcel SET weight = $weight")

    // Only a job reaches this, and the job needs the lease.
    // expect: none
    fun expire() = jdbc.update("DELETE FROM parcel")

    // expect: none
    fun repair() = jdbc.update("UPDATE parcel SET weight = 0")

    // expect: none
    fun label(label: String = "a") = jdbc.update("UPDATE parcel SET label = ?", label)
}

open class Depot(private val parcels: Parcels, private val pool: Executor) {
    // expect: none
    @PostMapping fun close() = parcels.close()

    // expect: none
    @PostMapping fun closeAgain() = parcels.close()

    // expect: none
    fun uncalled() = parcels.close()

    // expect: none
    @PostMapping fun weighLater() = pool.execute { parcels.weigh() }

    // A job has its own finding, even if the write has one.
    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) fun closeAll() = parcels.close()

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) fun expire() = parcels.expire()

    // expect: none
    @UnfencedWriteAllowed(tables = ["parcel"], reason = "the workers are stopped")
    @PostMapping fun repair() = parcels.repair()

    // expect: none
    @NonJobWriter(tables = ["parcel"], reason = "the web UI")
    @PostMapping open fun label() = labelLater()

    // The writer above does not cover the other thread, which is what its author must know.
    // expect: UnfencedWrite
    internal fun labelLater() = pool.execute(parcels::label)
}
