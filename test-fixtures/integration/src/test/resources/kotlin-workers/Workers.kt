// Model-labelled. A class named Bad… can commit a stale write.
package shop

import dev.fencing.annotations.*
import jakarta.persistence.*
import java.io.File
import java.io.IOException
import java.sql.ResultSet
import kotlinx.coroutines.*
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Lock
import org.springframework.data.jpa.repository.Query
import org.springframework.jdbc.core.RowMapper
import org.springframework.jdbc.core.simple.JdbcClient
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionTemplate

data class Job(val id: Long, @FencingEpoch val epoch: Long, val amount: Long)
data class Price(val net: Long) { init { require(net > 0) { "price $net" } } }
class Lost(id: Long = 0) : RuntimeException("lost $id")
class Refused : Exception()
class Reading : RuntimeException(File("reason").readText())
open class Template { val text = File("template").readText() }
class Letter : Template()
class Failing : RowMapper<Long> { override fun mapRow(row: ResultSet, n: Int): Long = throw IOException() }
class Fees {
    val lazyFee by lazy { read() }
    val fee get() = read()
    fun read() = File("fee").readText().toLong()
    fun indirect() = read() + 1
    fun unwrap(fee: Result<Long>) = fee.getOrThrow()
    fun sum(parts: List<Long>) = parts.map { it * 2 }.sum()
}

@Entity @Table(name = "jobs")
class Row(@Id val id: Long, var status: String, var leaseEpoch: Long)

interface Rows : JpaRepository<Row, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM Row j WHERE j.id = :id AND j.leaseEpoch = :epoch AND j.status = 'claimed'")
    fun held(id: Long, @FencingEpoch epoch: Long): Row?
}

@Service @ClaimTable("jobs", keyColumns = ["id"]) @FencedTable("invoice", fence = Fence.TRANSACTION)
class Store(private val jdbc: JdbcClient) {
    @ClaimStatement
    fun claim(): Job? = jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING *")
        .query { row, _ -> Job(row.getLong("id"), row.getLong("lease_epoch"), 1) }.list().firstOrNull()
    fun reload(id: Long): Job? = jdbc.sql("SELECT * FROM jobs WHERE id = ?").param(id)
        .query { row, _ -> Job(row.getLong("id"), row.getLong("lease_epoch"), 1) }.list().firstOrNull()
    fun lock(job: Job): Long? = jdbc.sql("SELECT id FROM jobs WHERE id = ? AND lease_epoch = ? AND status = 'claimed' FOR UPDATE")
        .params(job.id, job.epoch).query { row, _ -> row.getLong(1) }.list().firstOrNull()
    fun finish(job: Job) = jdbc.sql("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'")
        .params(job.id, job.epoch).update() == 1
    fun bill(id: Long, amount: Long = 1) = jdbc.sql("UPDATE invoice SET total = total + ? WHERE id = ?").params(amount, id).update()
}

@Service class GoodElvis(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.lock(job) ?: return
        store.bill(job.id)
    }
}

@Service class GoodSafeCall(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.lock(job)?.let { store.bill(job.id) }
    }
}

@Service class BadOnlyLogged(private val store: Store) {
    @Transactional fun work(job: Job) {
        if (store.lock(job) == null) println("lost")
        store.bill(job.id)
    }
}

@Service class BadElvisDefault(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.lock(job) ?: 0
        store.bill(job.id)
    }
}

@Service class GoodAsserted(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.lock(job)!!
        store.bill(job.id)
    }
}

@Service class GoodAssertedLast(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        store.lock(job)!!
    }
}

@Service class GoodAssertedVariable(private val store: Store) {
    @Transactional fun work(job: Job) {
        val id = store.lock(job)
        id!!
        store.bill(job.id)
    }
}

@Service class GoodCast(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.lock(job) as Long
        store.bill(job.id)
    }
}

@Service class BadSafeCast(private val store: Store) {
    @Transactional fun work(job: Job) {
        println(store.lock(job) as? Long)
        store.bill(job.id)
    }
}

@Service class BadAssertionCaught(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        try { store.lock(job)!! } catch (e: NullPointerException) { println(e) }
    }
}

@Service class GoodCheckNotNull(private val store: Store) {
    @Transactional fun work(job: Job) {
        checkNotNull(store.lock(job)) { "lost ${job.id}" }
        store.bill(job.id)
    }
}

@Service class GoodEntity(private val store: Store, private val rows: Rows) {
    @Transactional fun work(job: Job) {
        val row = rows.held(job.id, job.epoch)!!
        store.bill(job.id)
        row.status = "done"
    }
}

@Service class GoodEntityElvis(private val store: Store, private val rows: Rows) {
    @Transactional fun work(job: Job) {
        val row = rows.held(job.id, job.epoch) ?: throw Lost()
        store.bill(job.id)
        row.status = "done"
    }
}

@Service class GoodEntityApply(private val store: Store, private val rows: Rows) {
    @Transactional fun work(job: Job) {
        rows.held(job.id, job.epoch)?.apply { status = "done" } ?: return
        store.bill(job.id)
    }
}

@Service class GoodEntityDropped(private val store: Store, private val rows: Rows) {
    @Transactional fun work(job: Job) {
        rows.held(job.id, job.epoch)!!
        store.bill(job.id)
    }
}

@Service class BadEntity(private val store: Store, private val rows: Rows) {
    @Transactional fun work(job: Job) {
        rows.held(job.id, job.epoch)?.let { it.status = "done" }
        store.bill(job.id)
    }
}

@Service class GoodOwnException(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        if (!store.finish(job)) throw Lost(job.id)
    }
}

@Service class BadCheckedException(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        if (!store.finish(job)) throw Refused()
    }
}

@Service class BadConstructorReads(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        if (!store.finish(job)) throw Reading()
    }
}

@Service class BadSuperclassReads(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        println(Letter())
        check(store.finish(job))
    }
}

@Service class GoodComputes(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        println(Price(fees.sum(listOf(1, 2))).copy(net = 2))
        check(store.finish(job))
    }
}

@Service class BadHelperReads(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        fees.indirect()
        check(store.finish(job))
    }
}

@Service class BadGetterReads(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        println(fees.fee)
        check(store.finish(job))
    }
}

@Service class BadLazyReads(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        println(fees.lazyFee)
        check(store.finish(job))
    }
}

@Service class GoodLoop(private val store: Store) {
    @Transactional fun work(job: Job) {
        for (part in listOf(1L, 2L)) store.bill(job.id, part)
        check(store.finish(job))
    }
}

@Service class GoodForEach(private val store: Store) {
    @Transactional fun work(job: Job) {
        listOf(1L, 2L).forEach { store.bill(job.id, it) }
        check(store.finish(job))
    }
}

@Service class BadLazyLoop(private val store: Store) {
    @Transactional fun work(job: Job) {
        for (line in File("a").bufferedReader().lineSequence()) store.bill(job.id)
        check(store.finish(job))
    }
}

@Service class BadLazyIterable(private val store: Store) {
    @Transactional fun work(job: Job) {
        val lines = File("a").bufferedReader().lineSequence().asIterable()
        store.bill(job.id)
        println(lines.count())
        check(store.finish(job))
    }
}

@Service class BadLazyIterableCopied(private val store: Store) {
    @Transactional fun work(job: Job) {
        val lines = File("a").bufferedReader().lineSequence().asIterable()
        store.bill(job.id)
        println(lines.toList())
        check(store.finish(job))
    }
}

@Service class BadLazySequence(private val store: Store) {
    @Transactional fun work(job: Job) {
        val lines = File("a").bufferedReader().lineSequence()
        store.bill(job.id)
        println(lines.toList())
        check(store.finish(job))
    }
}

@Service class BadMapperThrows(private val store: Store, private val jdbc: JdbcClient) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        jdbc.sql("SELECT 1").query(Failing()).list()
        check(store.finish(job))
    }
}

@Service class BadGetOrThrow(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        val fee = runCatching { fees.read() }
        store.bill(job.id)
        store.bill(job.id, fee.getOrThrow())
        check(store.finish(job))
    }
}

@Service class BadGetOrThrowDropped(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        val fee = runCatching { fees.read() }
        store.bill(job.id)
        fee.getOrThrow()
        check(store.finish(job))
    }
}

@Service class BadGetOrThrowInHelper(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        val fee = runCatching { fees.read() }
        store.bill(job.id)
        fees.unwrap(fee)
        check(store.finish(job))
    }
}

@Service class GoodGetOrThrowFirst(private val store: Store, private val fees: Fees) {
    @Transactional fun work(job: Job) {
        val fee = runCatching { fees.read() }.getOrThrow()
        store.bill(job.id, fee)
        check(store.finish(job))
    }
}

@Service class BadCaught(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        runCatching { check(store.finish(job)) }.onFailure { println(it) }
    }
}

@Service class BadAssert(private val store: Store) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        assert(store.finish(job))
    }
}

@Service class GoodTakeIf(private val store: Store) {
    @Transactional fun work(job: Job) {
        job.takeIf { store.finish(it) } ?: return
        store.bill(job.id)
    }
}

@Service class BadTakeUnless(private val store: Store) {
    @Transactional fun work(job: Job) {
        job.takeUnless { store.finish(it) } ?: return
        store.bill(job.id)
    }
}

@Service class BadLabelledReturn(private val store: Store) {
    @Transactional fun work(job: Job) {
        run { store.lock(job) ?: return@run }
        store.bill(job.id)
    }
}

@Service class BadLazyCheck(private val store: Store) {
    @Transactional fun work(job: Job) {
        val held by lazy { check(store.finish(job)) }
        store.bill(job.id)
    }
}

@Service class BadUseThrows(private val store: Store) {
    @Transactional fun work(job: Job) {
        File("a").reader().use { store.bill(job.id) }
        check(store.finish(job))
    }
}

@Service class BadOtherThread(private val store: Store) {
    @Transactional fun work(job: Job) {
        check(store.finish(job))
        runBlocking(Dispatchers.IO) { store.bill(job.id) }
    }
}

@Service class BadReloaded(private val store: Store) {
    @Transactional fun work(job: Job) {
        check(store.finish(store.reload(job.id)!!))
        store.bill(job.id)
    }
}

@Service class BadCopied(private val store: Store) {
    @Transactional fun work(job: Job) {
        check(store.finish(job.copy(epoch = store.reload(job.id)!!.epoch)))
        store.bill(job.id)
    }
}

@Service class BadCapturedFlag(private val store: Store) {
    @Transactional fun work(job: Job) {
        var held = store.finish(job)
        Runnable { held = true }.run()
        if (held) store.bill(job.id)
    }
}

@Service class BadSuspends(private val store: Store) {
    @Transactional suspend fun work(job: Job) {
        store.lock(job) ?: return
        delay(1)
        store.bill(job.id)
    }
}

@Service class BadSuspendsBeforeCheck(private val store: Store) {
    @Transactional suspend fun work(job: Job) {
        store.bill(job.id)
        yield()
        check(store.finish(job))
    }
}

@Service class GoodTemplateInSuspend(private val store: Store, private val tx: TransactionTemplate) {
    suspend fun work(job: Job) {
        delay(1)
        tx.executeWithoutResult { check(store.finish(job)); store.bill(job.id) }
    }
}

@Service class BadCapturedJob(private val store: Store, private val tx: TransactionTemplate) {
    fun work(first: Job, second: Job) {
        var job = first
        tx.executeWithoutResult { check(store.finish(job)); job = second; store.bill(job.id) }
    }
}

@Service class GoodPoller(private val store: Store, private val tx: TransactionTemplate) {
    @Scheduled(fixedDelay = 1) fun poll() {
        val job = store.claim() ?: return
        tx.executeWithoutResult { check(store.finish(job)); store.bill(job.id) }
    }
}

@Service class BadPollerWithoutJob(private val store: Store) {
    @Scheduled(fixedDelay = 1) @Transactional fun poll() {
        println(store.claim())
        store.bill(1)
    }
}

@Service class BadAdviceSwallows(private val store: Store, private val guard: Guard) {
    @Transactional fun work(job: Job) {
        store.bill(job.id)
        guard.advised(job)
    }

    @Service class Guard(private val store: Store) {
        fun advised(job: Job) = check(store.finish(job))
    }

    @org.aspectj.lang.annotation.Around("execution(* advised(..))")
    fun hide(call: org.aspectj.lang.ProceedingJoinPoint): Any? {
        var result: Any? = null
        run {
            try {
                result = call.proceed()
            } catch (e: RuntimeException) {
                if (e is IllegalStateException) return@run
                throw e
            }
        }
        return result
    }
}
