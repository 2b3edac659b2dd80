package cases.springdata

import dev.fencing.annotations.FencedTable
import jakarta.persistence.Column
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Table
import org.hibernate.annotations.Immutable

// expect: MutableFencedEntity
@Entity
@Table(name = "inventory")
@FencedTable
class InventoryItem(@Id val sku: String) {

    var quantity = 0

    @Column(name = "writer_epoch")
    private var writerEpoch = 0L
}

/** The same rows, for reading only. */
// expect: none
@Entity
@Immutable
@Table(name = "inventory")
class ShelfView(@Id private val sku: String, val quantity: Int)

/** Not fenced, whatever its column is called. */
// expect: none
@Entity
class Supplier(@Id private var id: Long? = null, private var inventory: String? = null, var name: String? = null)
