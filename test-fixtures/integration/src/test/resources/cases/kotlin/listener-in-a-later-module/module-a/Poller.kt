package demo

import java.util.concurrent.Executors
import java.util.concurrent.TimeUnit

fun interface Watcher {
    fun seen(id: Long)
}

class Poller {
    val watchers = mutableListOf<Watcher>()

    fun start() {
        Executors.newScheduledThreadPool(1).scheduleWithFixedDelay(::poll, 1, 1, TimeUnit.SECONDS)
    }

    private fun poll() = watchers.forEach { it.seen(1) }
}
