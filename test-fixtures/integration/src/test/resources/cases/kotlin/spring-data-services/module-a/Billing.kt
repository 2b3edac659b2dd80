package shop

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import dev.fencing.annotations.NonJobWriter
import jakarta.persistence.CascadeType
import jakarta.persistence.Convert
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.ManyToOne
import jakarta.persistence.MappedSuperclass
import jakarta.persistence.OneToMany
import jakarta.persistence.PrePersist
import jakarta.persistence.PreUpdate
import jakarta.persistence.Version
import java.time.Instant
import java.util.Date
import org.springframework.data.domain.Page
import org.springframework.data.domain.Pageable
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.repository.findByIdOrNull

enum class Status { DRAFT, SENT, PAID }

class Terms(var days: Int = 0, val notes: MutableMap<String, String> = mutableMapOf())

@MappedSuperclass
abstract class Base<K> {
    @Id var id: K? = null

    @Version var version = 0L
    var touched: Instant? = null

    @PreUpdate fun touch() { touched = Instant.now() }
}

class Auditor {
    @PrePersist fun created(invoice: Invoice) { invoice.status = Status.DRAFT }
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
open class Invoice() : Base<Long>(), Comparable<Invoice> {
    var status: Status? = null
    private var total = 0L
    lateinit var due: Date
    lateinit var scan: ByteArray

    @Convert var terms = Terms()

    @ManyToOne lateinit var customer: Customer

    @OneToMany(mappedBy = "invoice", cascade = [CascadeType.ALL], orphanRemoval = true)
    private val _lines = mutableListOf<Line>()

    @jakarta.persistence.Transient private val events = mutableListOf<Any>()
    val lines: List<Line> get() = _lines
    val sum get() = _lines.sumOf { it.amount }

    constructor(customer: Customer) : this() {
        this.customer = customer
        status = Status.DRAFT
    }

    fun line(index: Int) = _lines.getOrNull(index)

    fun add(amount: Long) {
        _lines += Line(this, amount)
        total = sum
    }

    fun discount() = _lines.forEach { it.amount /= 2 }

    fun announce() { events += this }

    open fun remind() {}

    override fun compareTo(other: Invoice) = total.compareTo(other.total)

    class Builder {
        private val invoice = Invoice()

        fun status(status: Status) = apply { invoice.status = status }

        fun build() = invoice
    }
}

@Entity
class Overdue(var reminders: Int = 0) : Invoice() {
    override fun remind() { reminders++ }
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Line(@ManyToOne val invoice: Invoice, var amount: Long) : Base<Long>()

@Entity
class Customer(var name: String = "") : Base<Long>() {
    @OneToMany(mappedBy = "customer", cascade = [CascadeType.ALL])
    val invoices = mutableSetOf<Invoice>()
}

interface Finder<T : Any> : JpaRepository<T, Long> {
    fun findByIdIn(ids: Collection<Long>): List<T>

    fun require(id: Long): T = findByIdOrNull(id) ?: throw NoSuchElementException()
}

interface Invoices : Finder<Invoice> {
    fun findByStatus(status: Status, page: Pageable): Page<Invoice>
}

interface Customers : Finder<Customer>

@NonJobWriter(tables = ["invoice", "line"], reason = "the back office")
open class Office(private val invoices: Invoices) {
    open fun file(invoice: Invoice) { invoices.save(invoice) }

    open fun pay(invoice: Invoice) { invoice.status = Status.PAID }

    open fun show(id: Long) = invoices.require(id)
}
