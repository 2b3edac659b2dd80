package com.example.depot

import dev.fencing.annotations.FencedJob
import java.util.concurrent.CompletableFuture
import java.util.function.Consumer
import org.springframework.jdbc.core.JdbcTemplate

private infix fun <T> ((T) -> Unit).then(next: (T) -> Unit): (T) -> Unit = {
    this(it)
    next(it)
}

open class Nightly(private val jdbc: JdbcTemplate, private val later: CompletableFuture<String>) {
    @FencedJob("nightly", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    open fun run(first: Consumer<String>) {
        // expect: none
        now { jdbc.update("DELETE FROM parcel") }

        // expect: none
        first.andThen { jdbc.update("DELETE FROM parcel") }.accept("a")

        // expect: UnfencedWrite
        afterwards { jdbc.update("DELETE FROM parcel") }

        // expect: UnfencedWrite
        composedAfterwards { jdbc.update("DELETE FROM parcel") }

        // expect: UnfencedWrite
        later.thenAccept(first.andThen { jdbc.update("DELETE FROM parcel") })
    }

    private fun now(step: (String) -> Unit) = (step then ::println)("a")

    private fun afterwards(step: (String) -> Unit) {
        later.thenAccept(step then ::println)
    }

    private fun composedAfterwards(step: (String) -> Int) {
        later.thenApply { step(it.trim()) }
    }
}
