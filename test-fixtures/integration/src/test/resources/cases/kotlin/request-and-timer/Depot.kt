package com.example.depot

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import java.util.concurrent.Executor
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController

@Service
@FencedTable(value = "crate", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Parcels(private val jdbc: JdbcTemplate) {
    // expect: none
    fun close() {
        jdbc.update("UPDATE parcel SET state = 'closed'")
        jdbc.update("UPDATE crate SET state = 'closed'")
    }
}

@Service
class Nightly(private val parcels: Parcels) {
    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) fun unleased() = parcels.close()
}

@RestController
class Desk(private val parcels: Parcels, private val jdbc: JdbcTemplate, private val pool: Executor) {
    // expect: none
    @PostMapping fun close() = parcels.close()

    // expect: UnfencedWrite
    @PostMapping fun otherTable() = jdbc.update("UPDATE ledger SET closed = TRUE")

    // expect: UnfencedWrite
    @PostMapping fun onPool() = pool.execute { parcels.close() }
}
