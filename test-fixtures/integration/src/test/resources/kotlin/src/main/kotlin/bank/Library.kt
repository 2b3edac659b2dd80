package bank

import dev.fencing.annotations.*
import dev.fencing.runtime.CurrentJob
import jakarta.persistence.*
import java.util.concurrent.*
import javax.sql.DataSource
import kotlin.concurrent.*
import kotlinx.coroutines.*
import kotlinx.coroutines.channels.*
import kotlinx.coroutines.flow.*
import kotlinx.coroutines.sync.*
import org.springframework.boot.*
import org.springframework.context.annotation.*
import org.springframework.data.repository.findByIdOrNull
import org.springframework.jdbc.core.*
import org.springframework.jdbc.core.simple.*
import org.springframework.scheduling.annotation.*
import org.springframework.stereotype.*
import org.springframework.transaction.annotation.Transactional
import org.springframework.web.bind.annotation.*

@Entity @FencedTable("basket", fence = Fence.TRANSACTION)
class Basket(@Id val id: Long, @OneToMany(cascade = [CascadeType.ALL], orphanRemoval = true) val lines: MutableList<Line> = mutableListOf()) {
    @OneToMany(orphanRemoval = true) val readOnly: List<Line> = mutableListOf()
    var isOpen: Boolean = true
    @JvmField var raw: Int = 0
    var note: String? = null
        private set
    var total: Long = 0
        set(value) { field = value.coerceAtLeast(0) }
    fun annotate(text: String) { note = text }
    operator fun plusAssign(amount: Long) { total += amount }
    internal fun shut() { isOpen = false }
}
@Entity @FencedTable("line", fence = Fence.TRANSACTION)
data class Line(@Id val id: Long, var qty: Int = 0) { val unit: String get() = UNIT }
val UNIT = listOf("piece").first()
interface Baskets : org.springframework.data.jpa.repository.JpaRepository<Basket, Long>
interface Lines : org.springframework.data.jpa.repository.JpaRepository<Line, Long>
interface Wiper { fun wipe() }
@Service class RealWiper(val accounts: Accounts) : Wiper { override fun wipe() = accounts.deleteAll() }
@Service class Wrapper(real: RealWiper) : Wiper by real
fun interface Action { fun go() }
enum class Purge(val sql: String) { ALL("DELETE FROM account") } // expect: UnfencedWrite
enum class Special(val sql: String) { ALL("DELETE FROM basket") { override fun toString() = "all" } }
data class Holder(val row: Account)
sealed interface Found { data class One(val row: Account) : Found; data object None : Found }
inline fun <reified T> EntityManager.load(id: Long): T = find(T::class.java, id)
val Accounts.firstRow: Account get() = findAll().first()
infix fun Account.pay(amount: Long) { balance += amount }

@Service
class LibraryCalls(
    val accounts: Accounts, val baskets: Baskets, val lines: Lines, val jdbc: JdbcTemplate,
    val client: JdbcClient, val source: DataSource, val em: EntityManager, val wrapper: Wrapper, val pool: ExecutorService,
) {
    private val margin = """
        |DELETE FROM
        |  account
    """
    @Scheduled(cron = "-") fun marginInAProperty() { jdbc.update(margin.trimMargin()) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun otherMargin() { jdbc.update("#DELETE FROM\n  #account".trimMargin("#")) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun formatted() { jdbc.update("DELETE FROM %s".format("account")) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun replaced() { jdbc.update("DELETE FROM {t}".replace("{t}", "account")) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun joined() { jdbc.update(listOf("DELETE", "FROM", "account").joinToString(" ")) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun eachTable() { listOf("other", "account").forEach { jdbc.update("DELETE FROM $it") } } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun queryExtension() { jdbc.query("DELETE FROM account WHERE id = ? RETURNING id", 1) { rs, _ -> rs.getLong(1) } } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun reifiedQuery() { jdbc.queryForObject<Long>("DELETE FROM account RETURNING id") } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun plainJdbc() { source.connection.use { c -> c.prepareStatement("DELETE FROM account").use { it.executeUpdate() } } } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun jdbcClient() { client.sql("DELETE FROM account WHERE id = :id").param("id", 1).update() } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun simpleInsert() { SimpleJdbcInsert(jdbc).apply { tableName = "account" }.execute(mapOf("id" to 1)) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun builtFromLines() { jdbc.update(buildString { appendLine("DELETE FROM"); appendLine("account") }) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun delegation() = wrapper.wipe() // expect: UnfencedWrite
    @Scheduled(cron = "-") fun functionalInterface() = Action { accounts.deleteAll() }.go() // expect: UnfencedWrite
    @Scheduled(cron = "-") fun savesACopy() { lines.save(lines.getReferenceById(1).copy(qty = 2)) } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun upperCase() { jdbc.update("delete from ACCOUNT".uppercase()) } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun booleanProperty() { baskets.getReferenceById(1).isOpen = false } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun javaField() { baskets.getReferenceById(1).raw++ } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun privateSetter() { baskets.getReferenceById(1).annotate("x") } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun operator() { val b = baskets.getReferenceById(1); b += 2 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun internalFunction() { baskets.getReferenceById(1).shut() } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun addsToACollection() { baskets.getReferenceById(1).lines += Line(1) } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun removesByPredicate() { baskets.getReferenceById(1).lines.removeAll { it.qty == 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun removesASet() { baskets.getReferenceById(1).lines -= setOf(Line(1)) } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun flattened() { baskets.findAll().flatMap { it.lines }.forEach { it.qty = 1 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun reifiedFind() { em.load<Account>(1).balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun extensionProperty() { accounts.firstRow pay 1 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun destructured() { val (row) = Holder(accounts.getLockedById(1)); row.balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sealedResult() { when (val f = find()) { is Found.One -> f.row.balance = 0; Found.None -> {} } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun partitioned() { accounts.findAll().partition { it.id > 1 }.first.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun largest() { accounts.findAll().maxByOrNull { it.id }?.balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun zipped() { accounts.findAll().zip(1..3).forEach { (a, n) -> a.balance = n.toLong() } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun indexed() { accounts.findAll().withIndex().forEach { it.value.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun lazyVariable() { val row by lazy { accounts.getLockedById(1) }; row.balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun inAnArray() { (accounts.findAll() + Account(2)).toTypedArray()[0].balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun generated() { generateSequence { accounts.findByIdOrNull(1) }.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun yielded() { sequence { yield(accounts.getLockedById(1)) }.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun builtList() { buildList { add(accounts.getLockedById(1)) }.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun resultOfACoroutine() { runBlocking { accounts.getLockedById(1) }.balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun unboundReference() { baskets.findAll().forEach(Basket::shut) } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun removesTheFirst() { baskets.getReferenceById(1).lines.removeFirstOrNull() } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun castToMutable() { (baskets.getReferenceById(1).readOnly as MutableList<Line>).clear() } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun castToFunction(task: Any) { (task as (Accounts) -> Unit)(accounts) }
    @Scheduled(cron = "-") fun eachConstant() = Purge.entries.forEach { jdbc.update(it.sql) }
    @Scheduled(cron = "-") fun constantWithABody() { jdbc.update(Special.ALL.sql) } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sortedCopy() { accounts.findAll().filter { it.id > 0 }.sortedBy { it.id }.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun smallestWith() { accounts.findAll().filter { it.id > 0 }.minWith(compareBy { it.id }).balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sortedSequence() { accounts.findAll().asSequence().sortedBy { it.id }.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun cutSequence() { accounts.findAll().filter { it.id > 0 }.asSequence().takeWhile { it.id > 0 }.distinctBy { it.id }.filterNot { it.id > 2 }.first().balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sortedSet() { accounts.findAll().filter { it.id > 0 }.toSortedSet(compareBy { it.id }).first().balance = 0 } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sortedMap() { accounts.findAll().associateBy { it.id }.toSortedMap(compareBy { -it }).values.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun sortedArray() { accounts.findAll().toTypedArray().sortedBy { it.id }.forEach { it.balance = 0 } } // expect: UnfencedWrite
    @Scheduled(cron = "-") @Transactional fun windows() { accounts.findAll().mapNotNull { it.takeIf { a -> a.id > 0 } }.chunked(2).forEach { rows -> rows.forEach { it.balance = 0 } } } // expect: UnfencedWrite
    @Scheduled(cron = "-") fun constantOfAResult() = lines.save(Line(1)).unit // expect: UnfencedWrite
    private fun find(): Found = accounts.findByIdOrNull(1)?.let(Found::One) ?: Found.None
    @Scheduled(cron = "-") @Transactional fun changesCopies() = baskets.findAll().flatMap { it.lines }.sortedBy { it.qty }.map { it.copy(qty = 1) }.toMutableList().apply { clear() }.size
    @Scheduled(cron = "-") @Transactional fun readsACollection() = (baskets.getReferenceById(1).lines + Line(1)).size
    @Scheduled(cron = "-") @Transactional fun readsAProperty() = accounts.findAll().map(Account::balance).sum()
    @Scheduled(cron = "-") fun changesANewObject() = jdbc.query("SELECT id FROM account WHERE id = ?", 1) { rs, _ -> Account(rs.getLong(1)).apply { balance = 1 } }
}

@Service
class LibraryThreads(val writer: GoodWriter, val accounts: Accounts, val pool: ExecutorService, val scope: CoroutineScope) {
    private val mutex = Mutex()
    private val lock = java.util.concurrent.locks.ReentrantLock()
    @FencedJob("otherScope", transactions = FencedJob.Transactions.ONE) fun otherScope() { scope.launch { writer.run() } } // expect: UnfencedWrite
    @FencedJob("onATimer", transactions = FencedJob.Transactions.ONE) fun onATimer() { timer(period = 1) { writer.run() } } // expect: UnfencedWrite
    @FencedJob("scheduledTask", transactions = FencedJob.Transactions.ONE) fun scheduledTask() { java.util.Timer().schedule(1) { writer.run() } } // expect: UnfencedWrite
    @FencedJob("flowOnAnotherThread", transactions = FencedJob.Transactions.ONE) fun flowOnAnotherThread() = runBlocking { flow { writer.run(); emit(1) }.flowOn(Dispatchers.IO).collect() } // expect: UnfencedWrite
    @FencedJob("flowInAnotherScope", transactions = FencedJob.Transactions.ONE) fun flowInAnotherScope() = runBlocking { flowOf(1).onEach { writer.run() }.launchIn(scope).join() } // expect: UnfencedWrite
    @FencedJob("invokedDispatcher", transactions = FencedJob.Transactions.ONE) fun invokedDispatcher() = runBlocking { Dispatchers.IO { writer.run() } } // expect: UnfencedWrite
    @FencedJob("dispatcherInAHelper", transactions = FencedJob.Transactions.ONE) fun dispatcherInAHelper() = runBlocking { io { writer.run() } } // expect: UnfencedWrite
    @FencedJob("interruptible", transactions = FencedJob.Transactions.ONE) fun interruptible() = runBlocking { runInterruptible(Dispatchers.IO) { writer.run() } } // expect: UnfencedWrite
    @FencedJob("producer", transactions = FencedJob.Transactions.ONE) fun producer() { runBlocking { produce<Int>(Dispatchers.IO) { writer.run() } } } // expect: UnfencedWrite
    @FencedJob("scopeAsReceiver", transactions = FencedJob.Transactions.ONE) fun scopeAsReceiver() { runBlocking { with(scope) { launch { writer.run() } } } } // expect: UnfencedWrite
    @FencedJob("extendedScope", transactions = FencedJob.Transactions.ONE) fun extendedScope() { runBlocking { (this + Dispatchers.IO).launch { writer.run() } } } // expect: UnfencedWrite
    @FencedJob("referenceInAThread", transactions = FencedJob.Transactions.ONE) fun referenceInAThread() { thread(block = writer::run) } // expect: UnfencedWrite
    @FencedJob("parallel", transactions = FencedJob.Transactions.ONE) fun parallel() { listOf(1).parallelStream().forEach { writer.run() } } // expect: UnfencedWrite
    @FencedJob("detached", transactions = FencedJob.Transactions.ONE) fun detached() { runBlocking { launch(Job()) { delay(5); writer.run() } } } // expect: UnfencedWrite
    @FencedJob("uncancelled", transactions = FencedJob.Transactions.ONE) fun uncancelled() = runBlocking { withContext(NonCancellable + CoroutineName("n")) { accounts.deleteAll() } }
    @FencedJob("eitherScope", transactions = FencedJob.Transactions.ONE) fun eitherScope() { runBlocking { var s: CoroutineScope = this; if (accounts.count() > 0) s = scope; s.launch { writer.run() } } } // expect: UnfencedWrite
    @FencedJob("sequenceInAPool", transactions = FencedJob.Transactions.ONE) fun sequenceInAPool() { val s = sequenceOf(1).map { writer.run() }; pool.execute { s.toList() } } // expect: UnfencedWrite
    @FencedJob("underAMutex", transactions = FencedJob.Transactions.ONE) fun underAMutex() = runBlocking { mutex.withLock { accounts.deleteAll() } }
    @FencedJob("underALock", transactions = FencedJob.Transactions.ONE) fun underALock() = lock.withLock { accounts.deleteAll() }
    @FencedJob("timed", transactions = FencedJob.Transactions.ONE) fun timed() { kotlin.time.measureTime { accounts.deleteAll() } }
    @FencedJob("awaited", transactions = FencedJob.Transactions.ONE) fun awaited() { runBlocking { (1..3).map { async { accounts.deleteAll() } }.awaitAll() } }
    @FencedJob("carried", transactions = FencedJob.Transactions.ONE) fun carried() { pool.submit(CurrentJob.carry(Runnable { accounts.deleteAll() })).get() }
    @FencedJob("inASequence", transactions = FencedJob.Transactions.ONE) fun inASequence() { generateSequence { accounts.save(Account(1)) }.take(2).count() }
    @FencedJob("suspendingCallback", transactions = FencedJob.Transactions.ONE) fun suspendingCallback() = runBlocking { again { accounts.deleteAll() } }
    private suspend fun <T> io(block: suspend () -> T) = withContext(Dispatchers.IO) { block() }
    private suspend fun again(block: suspend () -> Unit) { block(); block() }
}

@Configuration
class Start(val accounts: Accounts) {
    init { accounts.deleteById(1) } // expect: UnfencedWrite
    @Bean fun runner() = CommandLineRunner { accounts.deleteAll() } // expect: UnfencedWrite
}
@RestController
class SuspendingController(val accounts: Accounts) {
    @PostMapping("/a") suspend fun clear() = accounts.deleteAll() // expect: UnfencedWrite
}
