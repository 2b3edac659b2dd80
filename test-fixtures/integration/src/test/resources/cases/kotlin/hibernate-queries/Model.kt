package cases.hql

import dev.fencing.annotations.FencedTable
import jakarta.persistence.Column
import jakarta.persistence.Embeddable
import jakarta.persistence.Embedded
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Table
import org.hibernate.annotations.Immutable
import org.springframework.data.jpa.repository.JpaRepository

@Entity
@Immutable
@Table(name = "inventory")
@FencedTable
class Stock(@Id val id: Long? = null, val quantity: Int = 0, @Embedded val fence: Fence = Fence()) {
    @Embeddable
    data class Fence(@Column(name = "writer_epoch") val epoch: Long = 0)
}

@Entity
class Supplier(@Id var id: Long? = null, var name: String? = null)

interface StockRepository : JpaRepository<Stock, Long>

interface SupplierRepository : JpaRepository<Supplier, Long>
