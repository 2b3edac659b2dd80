package cases.app;

import cases.model.Ware;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.query.Param;

interface WareRepository extends JpaRepository<Ware, String> {

    @FencedWrite("inventory")
    @Modifying
    @Query("update Ware w set w.quantity = :quantity, w.epoch = :epoch where w.sku = :sku and w.epoch < :epoch")
    int setQuantity(
            @Param("sku") String sku, @Param("quantity") int quantity, @Param("epoch") @FencingEpoch long epoch);

    @FencedWrite("inventory")
    @Modifying
    // expect: MissingEpochPredicate
    @Query("update Ware w set w.quantity = 0, w.epoch = :epoch where w.sku = :sku")
    int clear(@Param("sku") String sku, @Param("epoch") @FencingEpoch long epoch);

    // expect: UnfencedWrite
    long deleteBySku(String sku);
}
