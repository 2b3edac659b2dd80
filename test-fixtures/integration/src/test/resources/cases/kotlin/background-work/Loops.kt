package com.example.depot

import dev.fencing.annotations.NonJobWriter
import java.util.concurrent.BlockingQueue
import java.util.concurrent.ExecutorService
import java.util.concurrent.atomic.AtomicBoolean
import kotlin.concurrent.thread
import org.springframework.scheduling.annotation.Async
import org.springframework.stereotype.Component

@Component
class Loops(private val parcels: Parcels, private val pool: ExecutorService, private val queue: BlockingQueue<Long>) {
    private val stopped = AtomicBoolean()

    fun start() {
        pool.submit { drain() }
    }

    // expect: UnfencedWrite
    fun drain() {
        while (true) {
            val id = queue.take()
            if (id < 0) return
            pool.execute { parcels.close(id) }
        }
    }

    inner class Poller : Thread() {
        // expect: UnfencedWrite
        override fun run() {
            while (!isInterrupted) {
                try {
                    parcels.close(1)
                    sleep(1000)
                } catch (e: InterruptedException) {
                    return
                }
            }
        }
    }

    // expect: UnfencedWrite
    @Async
    fun untilStopped() {
        while (true) {
            if (stopped.get()) break
            parcels.close(1)
        }
    }

    // expect: none
    @NonJobWriter(tables = ["parcel"], reason = "closing twice does no harm")
    fun optedOut() {
        thread {
            while (!stopped.get()) {
                parcels.close(1)
            }
        }
    }

    // A request that continues on another thread ends with its input.
    // expect: UnknownEntryPoint
    fun bulkEdit(ids: List<Long>, more: Iterator<Long>) {
        pool.execute {
            ids.forEach { parcels.close(it) }
            while (more.hasNext()) {
                parcels.close(more.next())
            }
        }
    }

    // expect: UnknownEntryPoint
    @Async
    fun retry(id: Long) {
        while (true) {
            try {
                return parcels.close(id)
            } catch (e: IllegalStateException) {
                Thread.sleep(10)
            }
        }
    }
}
