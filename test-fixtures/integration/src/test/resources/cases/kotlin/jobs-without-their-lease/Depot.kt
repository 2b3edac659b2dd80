package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import java.util.concurrent.Executor
import javax.sql.DataSource
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.beans.factory.annotation.Qualifier
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service
class Parcels(private val jdbc: JdbcTemplate) {
    fun close() { jdbc.update("UPDATE parcel SET state = 'closed'") }
}

interface Step {
    fun perform()
}

@Service
class Closing(private val parcels: Parcels, steps: Steps) : Step {
    init { steps.register(this) }

    @FencedJob("closing", transactions = FencedJob.Transactions.ONE) override fun perform() = parcels.close()
}

@Service
class Steps(private val injected: List<Step>) {
    private val registered = mutableListOf<Step>()

    fun register(step: Step) { registered += step }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1) fun runRegistered() = registered.forEach { it.perform() }

    // expect: none
    @Scheduled(fixedDelay = 1) fun runInjected() = injected.forEach { it.perform() }
}

@Async
abstract class Detached

@Service
class Later(private val parcels: Parcels) : Detached() {
    fun close() = parcels.close()
}

@Service
@NonJobWriter(tables = ["parcel"], reason = "the counter")
class Counter(private val parcels: Parcels, private val pool: Executor) {
    // expect: UnknownEntryPoint
    private val flush = Runnable { parcels.close() }

    fun flushLater() = pool.execute(flush)
}

@Service
class Archive {
    private val jdbc = JdbcTemplate()

    @Autowired @Qualifier("archivePool") fun use(pool: DataSource) { jdbc.dataSource = pool }

    // expect: UnfencedWrite
    @FencedJob("archive", transactions = FencedJob.Transactions.ONE) fun clear() { jdbc.update("DELETE FROM parcel") }
}

class Tenants : AbstractRoutingDataSource() {
    override fun determineCurrentLookupKey(): Any? = current.get()

    companion object {
        val current = ThreadLocal<String>()
    }
}

@Service
class Nightly(private val parcels: Parcels, private val later: Later, private val counter: Counter) {
    // expect: UnfencedWrite
    @FencedJob("later", transactions = FencedJob.Transactions.ONE) fun inheritsAsync() = later.close()

    @FencedJob("flush", transactions = FencedJob.Transactions.ONE) fun startsCallback() = counter.flushLater()

    // expect: UnverifiableDatabase
    @FencedJob("north", transactions = FencedJob.Transactions.ONE) fun choosesTenant() {
        Tenants.current.set("north")
        try { parcels.close() } finally { Tenants.current.remove() }
    }

    // expect: none
    @FencedJob("home", transactions = FencedJob.Transactions.ONE) fun returnsHome() {
        Tenants.current.set("north")
        try { println("north") } finally { Tenants.current.remove() }
        parcels.close()
    }
}
