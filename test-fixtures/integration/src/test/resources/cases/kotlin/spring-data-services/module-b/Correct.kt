package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencedOutException
import dev.fencing.runtime.FencedTransaction
import dev.fencing.runtime.FencingToken
import dev.fencing.runtime.spring.FencedJobs
import org.springframework.data.domain.Pageable
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.repository.findByIdOrNull
import org.springframework.jdbc.core.simple.JdbcClient
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.transaction.annotation.Transactional

interface Dunning {
    @FencedWrite("invoice", "line")
    fun remindAll(): Int
}

abstract class Crud<T : Any>(private val repository: JpaRepository<T, Long>) {
    @FencedWrite
    open fun store(entity: T): T = repository.save(entity)
}

@Transactional
class DunningService(private val invoices: Invoices, private val jdbc: JdbcClient) : Crud<Invoice>(invoices), Dunning {
    override fun remindAll(): Int {
        val due = invoices.findByStatus(Status.SENT, Pageable.unpaged())
        due.forEach(Invoice::remind)
        update(1) { add(5) }
        jdbc.sql("DELETE FROM line WHERE amount = 0").update()
        return invoices.saveAll(due).size
    }

    @FencedWrite("invoice", "line")
    fun purge(tx: FencedTransaction, token: FencingToken) = invoices.deleteAll()

    private fun update(id: Long, change: Invoice.() -> Unit) = invoices.findByIdOrNull(id)?.apply(change)
}

class Correct(
    private val jobs: FencedJobs,
    private val dunning: Dunning,
    private val service: DunningService,
    private val invoices: Invoices,
    private val customers: Customers,
    private val office: Office,
) {
    data class Request(val status: Status, val amounts: List<Long>, val customer: Long)

    class Summary(var status: Status? = null)

    @Scheduled(fixedRate = 1)
    fun run() {
        try {
            jobs.runIfFree<Exception>("dunning") { tx ->
                dunning.remindAll()
                service.store(Invoice())
                service.purge(tx, tx.token())
                office.show(1).remind()
                val remind = Invoice::remind
                invoices.findAll().forEach(remind)
                invoices.findAll().parallelStream().filter { it.sum > 0 }.toList().forEach(Invoice::remind)
                invoices.findByIdOrNull(1L)?.let(invoices::delete) ?: invoices.save(Invoice())
                "1".lines().map(String::toLong).forEach(invoices::deleteById)
                "1".lineSequence().filter { it.isNotEmpty() }.map { invoices.save(Invoice()) }.toList()
                for (customer in customers.findAll()) {
                    try {
                        customers.delete(customer)
                    } catch (e: IllegalStateException) {
                        System.err.println(e)
                    }
                }
            }
        } catch (lost: FencedOutException) {
            System.err.println(lost)
        }
    }

    fun create(request: Request) {
        val invoice = Invoice(customers.require(request.customer)).apply { status = request.status }
        request.amounts.forEach(invoice::add)

        // expect: UnknownEntryPoint
        office.file(invoice)

        office.pay(invoices.require(1))
        Invoice.Builder().status(Status.SENT).build().add(1)
        request.amounts.forEach { amount -> office.file(Invoice().apply { add(amount) }) }
    }

    fun report(): List<Summary>? {
        val all = invoices.findAll().sorted()
        all[0].announce()
        all[0].customer.name = "a"
        all[0].customer.touch()
        val groups = mutableMapOf<Status?, MutableList<Summary>>()
        for (invoice in all) {
            groups.getOrPut(invoice.status) { mutableListOf() } += Summary()
            groups.getValue(invoice.status)[0].status = invoice.status
            invoice.lines.toMutableList().clear()
        }
        Terms().days = 1
        return groups[Status.PAID]
    }
}
