package com.example.depot

import dev.fencing.annotations.FencedJob
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

@Service
class Callers(private val dao: Dao, private val rows: Rows, private val counter: Counter) {
    // expect: none
    @FencedJob("close", transactions = FencedJob.Transactions.ONE)
    fun fenced() {
        dao.close()
        rows.purge()
        counter.close()
    }

    @Scheduled(cron = "@daily")
    fun unfenced() {
        // expect: none
        dao.log()

        // expect: UnfencedWrite
        dao.close()

        // expect: UnfencedWrite
        rows.purge()

        // expect: UnfencedWrite
        counter.close()
    }
}

class Nightly(private val counter: Counter) : Template() {
    // expect: UnfencedWrite
    override fun work() = counter.close()
}

open class Fenced(private val dao: Dao) : FencedTemplate() {
    // expect: none
    override fun step() = dao.close(id = 1)
}
