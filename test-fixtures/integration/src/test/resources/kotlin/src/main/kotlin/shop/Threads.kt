package shop

import bank.*
import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional
import dev.fencing.annotations.FencedJob.Transactions.EACH
import dev.fencing.runtime.CurrentJob
import kotlinx.coroutines.*

@Service
class Threads(private val accounts: Accounts, private val writer: GoodWriter) {
    @FencedJob("stays", transactions = EACH)
    fun stays() = runBlocking<Unit> {
        launch { step(1) }
        async(CoroutineName("one")) { accounts.deleteById(2) }.await()
        withTimeout(1000) { coroutineScope { launch { writer.run() } } }
    }

    @FencedJob("carried", transactions = EACH)
    fun carried() {
        val inJob = CurrentJob.executor(Dispatchers.IO.asExecutor()).asCoroutineDispatcher()
        runBlocking(inJob) {
            launch { step(3) }
            withContext(inJob + CoroutineName("two")) { writer.run() }
        }
    }

    @FencedJob("switches", transactions = EACH)
    fun switches() = runBlocking {
        withContext(Dispatchers.IO) { accounts.deleteById(4) } // expect: UnfencedWrite
    }

    @FencedJob("launches", transactions = EACH)
    fun launches() = runBlocking<Unit> {
        launch(Dispatchers.Default) { writer.run() } // expect: UnfencedWrite
    }

    @FencedJob("otherScope", transactions = EACH)
    fun otherScope() {
        CoroutineScope(Job()).async { accounts.deleteById(5) } // expect: UnfencedWrite
    }

    @FencedJob("replaced", transactions = EACH)
    fun replaced() {
        val inJob = CurrentJob.executor(Dispatchers.IO.asExecutor()).asCoroutineDispatcher()
        runBlocking(inJob + CoroutineName("three") + Dispatchers.IO) { accounts.deleteById(6) } // expect: UnfencedWrite
    }

    @FencedJob("starts", transactions = EACH)
    fun starts() {
        kotlin.concurrent.thread { writer.run() } // expect: UnfencedWrite
    }

    @FencedJob("anonymous", transactions = EACH, ifTaken = FencedJob.IfTaken.SKIP)
    fun anonymous(pool: java.util.concurrent.Executor) {
        pool.execute(object : Runnable {
            override fun run() = accounts.deleteById(7) // expect: UnfencedWrite
        })
    }

    private suspend fun step(id: Long) {
        for (i in 0 until 2) {
            try {
                delay(1)
                accounts.deleteById(id + i)
            } finally {
                yield()
            }
        }
    }
}
