package cases.app

import cases.model.Shop
import cases.model.Ware
import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query
import org.springframework.data.repository.query.Param

interface ShopRepository : JpaRepository<Shop, Long>

interface WareRepository : JpaRepository<Ware, String> {
    @FencedWrite("inventory")
    @Modifying
    @Query("update Ware w set w.quantity = :quantity, w.epoch = :epoch where w.sku = :sku and w.epoch < :epoch")
    fun setQuantity(@Param("sku") sku: String, @Param("quantity") quantity: Int, @Param("epoch") @FencingEpoch epoch: Long): Int

    @FencedWrite("inventory")
    @Modifying
    // expect: MissingEpochPredicate
    @Query("update Ware w set w.quantity = 0, w.epoch = :epoch where w.sku = :sku")
    fun clear(@Param("sku") sku: String, @Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: UnfencedWrite
    fun deleteBySku(sku: String): Long
}
