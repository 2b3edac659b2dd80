package shop

import dev.fencing.runtime.NamedLeases
import dev.fencing.runtime.spring.FencedJobs
import dev.fencing.runtime.spring.FencedTransactions
import jakarta.persistence.EntityManagerFactory
import java.time.Duration
import java.util.concurrent.Callable
import java.util.concurrent.CompletableFuture
import java.util.concurrent.ExecutorService
import org.springframework.data.domain.Pageable
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.support.TransactionTemplate

open class Mistakes(
    private val invoices: Invoices,
    private val customers: Customers,
    private val office: Office,
    private val jobs: FencedJobs,
    private val transactions: FencedTransactions,
    private val template: TransactionTemplate,
    private val factory: EntityManagerFactory,
    private val executor: ExecutorService,
) {
    private lateinit var leases: NamedLeases

    lateinit var current: Invoice

    data class Work(val invoice: Invoice, val attempt: Int)

    // expect: UnfencedWrite
    val payer: (Invoice) -> Unit = { it.status = Status.PAID }

    @Transactional
    open fun plain(work: Work, batch: Array<Invoice>, fresh: Boolean) {
        // expect: UnfencedWrite
        invoices.require(1).status = Status.PAID

        // expect: UnfencedWrite
        invoices.findByIdIn(emptyList()).first().remind()

        // expect: UnfencedWrite
        for (invoice in invoices.findByStatus(Status.SENT, Pageable.unpaged())) invoice.discount()

        // expect: UnfencedWrite
        office.show(1).line(0)?.amount = 0

        // expect: UnfencedWrite
        current.lines[0].invoice.add(1)

        // expect: UnfencedWrite
        val (worked) = work
        worked.touch()

        // expect: UnfencedWrite
        batch[0].due.time = 0

        // expect: UnfencedWrite
        current.scan[0] = 1

        // expect: UnfencedWrite
        current.terms.days = 1

        // expect: UnfencedWrite
        current.terms.notes["a"] = "b"

        // expect: UnfencedWrite
        (if (fresh) Invoice() else current).add(1)

        // expect: UnfencedWrite
        customers.require(1).invoices += Invoice()

        // expect: UnfencedWrite
        customers.findAll().flatMap { it.invoices }.sorted().take(2).forEach(Invoice::discount)

        // expect: UnfencedWrite
        current.takeIf { it.sum > 0 }?.let(::pay)

        // expect: UnfencedWrite
        invoices.findAll().max().discount()

        // expect: UnfencedWrite
        template.execute { invoices.require(1) }!!.discount()

        // expect: UnfencedWrite
        executor.submit(Callable { invoices.require(1) }).get().discount()

        // expect: UnfencedWrite
        CompletableFuture.supplyAsync { invoices.require(1) }.thenAccept { it.discount() }

        // expect: UnfencedWrite
        withInvoice(1) { discount() }

        // expect: UnfencedWrite
        invoices.findAll().head().discount()

        // expect: UnfencedWrite
        payAll(Invoice(), current)

        // expect: UnfencedWrite
        ping(current)

        // expect: UnfencedWrite
        Line(current, 1).invoice.discount()

        // expect: IndirectWrite
        customers.deleteAll()
    }

    fun loop() {
        var invoice: Invoice? = Invoice()
        while (invoice != null) {
            // expect: UnfencedWrite
            invoice.add(1)

            invoice = invoices.require(1)
        }
    }

    fun filled() {
        val all = mutableListOf<Invoice>()
        fill(all)
        val byId = mutableMapOf<Long, Invoice>()
        val filed = Invoice().also(office::file)

        // expect: UnfencedWrite
        all.forEach(Invoice::remind)

        // expect: UnfencedWrite
        byId.getOrPut(1L) { invoices.require(1) }.remind()

        // expect: UnfencedWrite
        filed.remind()
    }

    fun late() {
        val queue = mutableListOf<() -> Unit>()

        // expect: UnfencedWrite
        jobs.runIfFree<Exception>("a") { queue += { invoices.deleteAll() } }

        // expect: UnfencedWrite
        jobs.runIfFree<Exception>("a") { invoices.findAll().stream().peek(Invoice::remind).parallel().count() }

        // expect: none
        jobs.runIfFree<Exception>("a") { office.pay(current) }

        // expect: UnfencedWrite
        leases.runIfFree("a", "worker", Duration.ofMinutes(1)) { transactions.inTransaction<Invoice, Exception>(it) { invoices.require(1) }.remind() }

        jobs.runIfFree<Exception>("a") {
            handOff(current)
            ownSession()
        }
    }

    // expect: UnfencedWrite
    private fun handOff(invoice: Invoice) = executor.execute(invoice::remind)

    // expect: none
    private fun ownSession() = factory.createEntityManager().find(Invoice::class.java, 1).remind()

    private fun fill(all: MutableList<Invoice>) { all += invoices.findAll() }

    private fun withInvoice(id: Long, action: Invoice.() -> Unit) = invoices.require(id).action()

    private fun <T> List<T>.head() = this[0]

    private fun pay(invoice: Invoice) { invoice.status = Status.PAID }

    private fun payAll(vararg all: Invoice) = all.forEach(::pay)

    private fun ping(invoice: Invoice, left: Int = 3) { if (left > 0) pong(invoice, left) }

    private fun pong(invoice: Invoice, left: Int) {
        ping(invoice, left - 1)
        pay(invoice)
    }
}
