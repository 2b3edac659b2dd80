package cases.springdata

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query
import org.springframework.data.repository.query.Param

interface InventoryRepository : JpaRepository<InventoryItem, String> {

    fun findByQuantityGreaterThan(quantity: Int): List<InventoryItem>

    @Query("select i from InventoryItem i where i.quantity = 0")
    fun empty(): List<InventoryItem>

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query(
        """
        UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch
         WHERE sku = :sku AND writer_epoch < :epoch
        """,
        nativeQuery = true,
    )
    fun setQuantity(@Param("sku") sku: String, @Param("quantity") quantity: Int, @Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("update InventoryItem i set i.quantity = 0, i.writerEpoch = :epoch where i.sku = :sku and i.writerEpoch < :epoch")
    fun clear(@Param("sku") sku: String, @Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: UnfencedWrite
    @Modifying
    @Query("UPDATE inventory SET quantity = 0", nativeQuery = true)
    fun clearAll(): Int

    // expect: UnfencedWrite
    @Modifying
    @Query("delete from InventoryItem i where i.quantity = 0")
    fun deleteEmpty(): Int

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    @Modifying
    @Query("update InventoryItem i set i.quantity = i.quantity - :n, i.writerEpoch = :epoch where i.sku = :sku")
    fun take(@Param("sku") sku: String, @Param("n") n: Int, @Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: EpochNotAdvanced
    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE inventory SET quantity = 0 WHERE sku = :sku AND writer_epoch < :epoch", nativeQuery = true)
    fun clearOnly(@Param("sku") sku: String, @Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    @Modifying
    @Query("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch", nativeQuery = true)
    fun remove(@Param("sku") sku: String, @Param("epoch") @FencingEpoch epoch: Long)

    /** Derived from the name: reads the rows and removes them one by one. */
    // expect: UnfencedWrite
    fun deleteBySku(sku: String): Long

    // expect: UnfencedWrite
    @Modifying
    @Query("update #{#entityName} i set i.quantity = 0")
    fun clearByEntityName(): Int

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query("update #{#entityName} i set i.quantity = 0, i.writerEpoch = ?1 where i.sku = ?2 and i.writerEpoch < ?1")
    fun clearByEntityName(@FencingEpoch epoch: Long, sku: String): Int

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    @Modifying
    @Query("delete from #{#entityName} i where i.quantity = 0")
    fun deleteByEntityName(@FencingEpoch epoch: Long): Int
}
