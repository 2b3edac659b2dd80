package shop

import bank.*
import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional
import org.springframework.data.repository.findByIdOrNull

private const val RESET = "UPDATE account SET balance = 0"

fun Account.credit(amount: Long = 1) { balance += amount }

fun closeAll(accounts: Accounts) = accounts.deleteAll()

object Audit {
    fun wipe(jdbc: JdbcTemplate) = jdbc.update("DELETE FROM account")
}

@Service
class Unleased(private val accounts: Accounts, private val jdbc: JdbcTemplate, private val desk: JavaDesk) {
    private val table = "account"

    @Scheduled(cron = "-")
    fun constant() {
        jdbc.update(RESET) // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun template(id: Long) {
        jdbc.update("""
            UPDATE $table SET balance = 1 WHERE id = ? -- // expect: UnfencedWrite
        """.trimIndent(), id)
    }

    @Scheduled(cron = "-") @Transactional
    fun extension() {
        accounts.findByIdOrNull(1)?.credit() // expect: UnfencedWrite
    }

    @Scheduled(cron = "-") @Transactional
    fun scopeFunction() {
        accounts.getLockedById(1).apply { balance = 2 } // expect: UnfencedWrite
    }

    @Scheduled(cron = "-") @Transactional
    fun collection() {
        accounts.findAll().filter { it.balance < 0 }.forEach { it.balance = 0 } // expect: UnfencedWrite
    }

    @Scheduled(cron = "-") @Transactional
    fun sequence() {
        accounts.findAll().asSequence().filter { it.id > 1 }.onEach { it.balance = 3 }.toList() // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun topLevel() {
        closeAll(accounts) // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun singleton() {
        Audit.wipe(jdbc) // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun companion() {
        purge(accounts) // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun reference() {
        accounts.findAll().stream().forEach(accounts::delete) // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun inlined() {
        accounts.dropIf(7) { it > 0 } // expect: UnfencedWrite
    }

    @Scheduled(cron = "-")
    fun inHandler() {
        try {
            accounts.count()
        } catch (e: IllegalStateException) {
            accounts.deleteById(3) // expect: UnfencedWrite
        } finally {
            println("done")
        }
    }

    @Scheduled(cron = "-")
    fun inBranch(day: java.time.DayOfWeek) {
        for (i in 1..3) when (day) {
            java.time.DayOfWeek.MONDAY -> continue
            java.time.DayOfWeek.FRIDAY -> accounts.deleteById(i.toLong()) // expect: UnfencedWrite
            else -> break
        }
    }

    @Scheduled(cron = "-")
    fun intoJava() {
        desk.close() // expect: UnfencedWrite
    }

    @Scheduled(cron = "-") @Transactional
    fun onlyReads(): Long = accounts.findAll().sumOf { it.balance } + Account(9).apply { balance = 1 }.balance

    @Suppress("UnfencedWrite")
    @Scheduled(cron = "-")
    fun suppressed() {
        accounts.deleteById(4)
    }

    @Scheduled(cron = "-")
    fun afterSuppressed() {
        accounts.deleteById(5) // expect: UnfencedWrite
    }

    @UnfencedWriteAllowed(tables = ["account"], reason = "runs only in the maintenance window")
    @Scheduled(cron = "-")
    fun allowed() {
        accounts.deleteById(6)
    }

    @Scheduled(cron = "-")
    fun allowedByComment() {
        // fencing:allow account because it runs only in the maintenance window
        jdbc.update("DELETE FROM account WHERE id = 7")
    }

    @Scheduled(cron = "-")
    fun allowedAtItsConstant() {
        jdbc.update(MAINTENANCE)
    }

    companion object {
        // fencing:allow account because it runs only in the maintenance window
        const val MAINTENANCE = "DELETE FROM account WHERE id = 8"

        fun purge(accounts: Accounts) = accounts.deleteAllInBatch()
    }
}

@Service
class KotlinDesk(private val accounts: Accounts) {
    fun close() = accounts.deleteById(8)
}

@Service
class Leased(private val accounts: Accounts, private val jdbc: JdbcTemplate) {
    @FencedJob("all", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
    fun all(limit: Long = 5) {
        accounts.findAll().asSequence().filter { it.id > limit }.map { accounts.save(it) }.toList()
        accounts.findAll().chunked(10) { accounts.deleteAll(it) }
        runCatching { twice { accounts.deleteById(1) } }.getOrThrow()
        accounts.dropIf(1) { true }
        jdbc.update("UPDATE account SET balance = $limit WHERE id = ?", 1)
    }

    @FencedJob("one", transactions = FencedJob.Transactions.ONE) // expect: InvalidJob
    fun withoutIfTaken(limit: Long = 5) = println(limit)

    @FencedJob("run", transactions = FencedJob.Transactions.ONE)
    fun run(vararg arguments: String) = println(arguments.size)

    @FencedJob("event", transactions = FencedJob.Transactions.ONE)
    fun started(event: org.springframework.context.event.ContextRefreshedEvent) = println(event)

    @FencedJob("bare", transactions = FencedJob.Transactions.ONE, minInterval = "90") // expect: InvalidJob
    fun withoutUnit() = println()

    @FencedJob("suspending", transactions = FencedJob.Transactions.ONE) // expect: InvalidJob
    suspend fun suspending() {
        kotlinx.coroutines.delay(1)
    }

    @FencedJob("constant", transactions = FencedJob.Transactions.ONE)
    fun constant() {
        jdbc.update(SHARED)
    }

    companion object {
        val SHARED = """
            UPDATE account SET balance = 4
        """.trimIndent()
    }

    private fun twice(block: () -> Unit) = repeat(2) { block() }
}

@Service
class Caller(private val leased: Leased) {
    @Scheduled(cron = "-")
    fun withDefault() = leased.all()
}
