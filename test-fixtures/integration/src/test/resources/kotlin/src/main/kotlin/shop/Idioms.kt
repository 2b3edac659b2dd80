package shop

import bank.*
import dev.fencing.annotations.*
import jakarta.persistence.EntityManager
import kotlinx.coroutines.*
import kotlinx.coroutines.flow.*
import org.springframework.context.ApplicationEventPublisher
import org.springframework.context.event.EventListener
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Async
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionTemplate

interface Closer {
    fun close(id: Long)
    fun closeFirst() = close(1)
}

@Service
class AccountCloser(private val accounts: Accounts) : Closer {
    override fun close(id: Long) = accounts.deleteById(id)
}

abstract class Store<T : Any>(private val repository: org.springframework.data.repository.CrudRepository<T, Long>) {
    fun put(row: T): T = repository.save(row)
}

@Service
class AccountStore(accounts: Accounts) : Store<Account>(accounts)

data class Closed(val id: Long)

@JvmInline
value class Key(val id: Long)

enum class Step {
    DROP { override fun apply(accounts: Accounts) = accounts.deleteAll() };

    abstract fun apply(accounts: Accounts)
}

@Service
class Helpers(private val accounts: Accounts) {
    @EventListener
    fun on(event: Closed) = accounts.deleteById(event.id)

    @Async
    fun later() = accounts.deleteById(2) // expect: UnfencedWrite

    fun byKey(key: Key) = accounts.deleteById(key.id)

    suspend fun suspending(id: Long) { delay(1); accounts.deleteById(id) }

    fun withFallback(row: Account = if (accounts.count() > 0) accounts.save(Account(1)) else Account(2)) = row.id
}

@Service
class Idioms(
    private val accounts: Accounts,
    private val closer: Closer,
    private val store: AccountStore,
    private val helpers: Helpers,
    private val events: ApplicationEventPublisher,
    private val entities: EntityManager,
    private val transactions: TransactionTemplate,
) {
    lateinit var jdbc: JdbcTemplate
    private val lazyAccounts by lazy { accounts }

    @Scheduled(cron = "-") fun defaultMethod() = closer.closeFirst() // expect: UnfencedWrite
    @Scheduled(cron = "-") fun generic() { store.put(Account(1)) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun event() = events.publishEvent(Closed(1)) // expect: UnfencedWrite
    @Scheduled(cron = "-") fun valueClass() = helpers.byKey(Key(1)) // expect: UnfencedWrite
    @Scheduled(cron = "-") fun enumConstant() = Step.DROP.apply(accounts) // expect: UnfencedWrite
    @Scheduled(cron = "-") fun openSuspend() = runBlocking { helpers.suspending(1) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun defaultValue() { helpers.withFallback() } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun delegated() = lazyAccounts.deleteAll() // expect: UnfencedWrite
    @Scheduled(cron = "-") fun persists() = entities.persist(Account(1)) // expect: UnfencedWrite
    @Scheduled(cron = "-") fun jpql() { entities.createQuery("delete from Account").executeUpdate() } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun inTemplate() { transactions.execute { accounts.saveAll(listOf(Account(1))) } } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun built() { jdbc.update(buildString { append("DELETE FROM "); append("account") }) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun inList() { jdbc.update("DELETE FROM account WHERE id IN (${listOf(1, 2).joinToString { "?" }})", 1, 2) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun functionReference() = listOf(Account(1)).forEach(accounts::delete) // expect: UnfencedWrite
    @Scheduled(cron = "-") fun passedReference() = each(accounts::deleteById) // expect: UnfencedWrite
    @Scheduled(cron = "-") fun localFunction() = each { fun drop() { accounts.deleteById(it) }; drop() } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun flow() = runBlocking { flowOf(1L).collect { accounts.deleteById(it) } } // expect: UnfencedWrite

    @Scheduled(cron = "-") @Transactional fun grouped() { for ((_, rows) in accounts.findAll().groupBy { it.id }) rows.first().balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sorted() { accounts.findAll().sortedBy { it.id }.take(2).map { it.balance++ } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun paired() { val (row, _) = accounts.getLockedById(1) to 1; row.balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun orNew() { (accounts.findById(1).orElse(null) ?: Account(1)).balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun captured() { var row = Account(1); each { row = accounts.getLockedById(it) }; row.balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun caught() { runCatching { accounts.getLockedById(1) }.onSuccess { it.balance = 0 } } // expect: UnfencedWrite

    @Scheduled(cron = "-")
    fun margin() {
        jdbc.update("""
            |DELETE FROM account -- // expect: UnfencedWrite
            | WHERE id = ${accounts.count()}
        """.trimMargin())
    }

    @FencedJob("asynchronous", transactions = FencedJob.Transactions.ONE)
    fun asynchronous() = helpers.later()

    @FencedJob(value = "correct", transactions = FencedJob.Transactions.ONE)
    fun correct() {
        each(accounts::deleteById)
        with(accounts) { findAll().takeIf { it.isNotEmpty() }?.let(::saveAll) }
        accounts.findAll().associateBy { it.id }.forEach { (_, row) -> store.put(row) }
        synchronized(this) { closer.closeFirst() }
    }

    private fun each(action: (Long) -> Unit) = (1L..3L).forEach(action)
}
