package shop

import dev.fencing.annotations.EpochComparison
import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import jakarta.persistence.CascadeType
import jakarta.persistence.Column
import jakarta.persistence.ElementCollection
import jakarta.persistence.Embeddable
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.JoinColumn
import jakarta.persistence.ManyToOne
import jakarta.persistence.MappedSuperclass
import jakarta.persistence.OneToMany
import jakarta.persistence.Transient
import jakarta.persistence.Version
import org.hibernate.annotations.ColumnTransformer

@MappedSuperclass
abstract class Audited {
    @Version var version = 0L
    var note: String? = null

    fun annotate(text: String) { note = text }
}

@Embeddable
class Money(var cents: Long = 0) {

    fun add(more: Long) { cents += more }

    operator fun plus(more: Long) = Money().also { it.cents = cents + more }
}

interface Named {
    var name: String
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Product : Audited(), Named {
    @Id var id: Long? = null
    override var name = ""
    var sold = 0
    var price = Money()
    @Transient var label: String? = null
        set(value) {
            field = value
            hash = 0
            created++
        }
    @kotlin.jvm.Transient var hash = 0
    @ElementCollection private var storedTags: MutableList<String>? = null
    @ManyToOne var brand: Brand? = null

    val tags: MutableList<String>
        get() = storedTags ?: mutableListOf<String>().also { storedTags = it }

    fun named(name: String) = apply { this.name = name }
    fun retire() = rename(if (sold > 0) "sold" else "unsold")
    private fun rename(name: String) { this.name = name }
    fun dropEmptyTags() { storedTags?.removeAll { it.isEmpty() } }

    fun keywords() = storedTags!!.toMutableList().apply { add(name) }

    fun copy() = Product().also { it.name = name }

    fun score(weight: Long): Double = try {
        when (name) {
            "a", "b" -> 1.5 * weight
            else -> (sold shl 2).toDouble()
        }
    } catch (e: RuntimeException) {
        0.0
    }

    companion object {
        private var created = 0

        fun create(name: String) = Product().named(name)
    }
}

@Entity
class Brand : Audited() {
    @Id var id: Long? = null
    lateinit var fee: Money
    @OneToMany(mappedBy = "brand") var products = mutableListOf<Product>()

    fun retireAll() = products.forEach(Product::retire)
    fun renameAll(name: String) = products.filter { it.sold == 0 }.forEach { it.name = name }
    fun adopt(product: Product) {
        products += product
        product.brand = this
    }
}

@Entity
class Shelf(
    @Id var id: Long? = null,
    var title: String? = null,
    @OneToMany @JoinColumn(name = "shelf_id") val children: MutableList<Product> = mutableListOf(),
) {
    fun empty() = children.clear()
}

@Entity
class Bundle(
    @Id var id: Long? = null,
    @OneToMany(cascade = [CascadeType.REMOVE]) var parts: MutableSet<Product> = mutableSetOf(),
)

@Entity
@FencedTable(comparison = EpochComparison.REENTRANT)
class Stock(
    @Id var id: Long? = null,
    var quantity: Int = 0,
    @Column(insertable = false) @ColumnTransformer(write = "GREATEST(writer_epoch, ?)") var writerEpoch: Long = 0,
    @ManyToOne var reserve: Stock? = null,
) {
    fun take() { quantity-- }
}
