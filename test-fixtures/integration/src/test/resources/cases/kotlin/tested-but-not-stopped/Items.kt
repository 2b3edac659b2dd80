package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import jakarta.persistence.Column
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.LockModeType
import jakarta.persistence.Table
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Lock
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query

@Entity
@Table(name = "inventory")
class Item(
    @Id val sku: String,
    @Column(name = "on_hand") val quantity: Int,
    val target: Int,
    @Column(name = "writer_epoch", insertable = false, updatable = false) private val writerEpoch: Long,
)

@Entity
class Shipment(@Id var id: Long = 0)

interface Items : JpaRepository<Item, String> {
    fun findByTarget(target: Int): Item

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    fun findLockedBySku(sku: String): Item?

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT i FROM Item i WHERE i.sku = :sku")
    fun locked(sku: String): Item

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = i.quantity - :amount, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.writerEpoch < :epoch")
    fun take(sku: String, amount: Int, @FencingEpoch epoch: Long): Int

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = :quantity, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.writerEpoch <= :epoch")
    fun store(sku: String, quantity: Int, @FencingEpoch epoch: Long): Int

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = :next, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.quantity = :old AND i.writerEpoch <= :epoch")
    fun replace(sku: String, old: Int, next: Int, @FencingEpoch epoch: Long): Int

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.sku IN :skus AND i.writerEpoch <= :epoch")
    fun clear(skus: Set<String>, @FencingEpoch epoch: Long): Int

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.sku IN :ids AND i.writerEpoch <= :epoch")
    fun clearBinary(ids: List<ByteArray>, @FencingEpoch epoch: Long): Int

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.sku IN (:first, :second) AND i.target IN :targets AND i.writerEpoch <= :epoch")
    fun clearBoth(first: String, second: String, targets: Set<Int>, @FencingEpoch epoch: Long): Int
}
