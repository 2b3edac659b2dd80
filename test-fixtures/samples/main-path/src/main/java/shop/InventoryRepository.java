package shop;

import dev.fencing.annotations.*;
import org.springframework.data.jpa.repository.*;
import org.springframework.transaction.annotation.Transactional;

public interface InventoryRepository extends JpaRepository<Inventory, String> {
    @FencedWrite("inventory")
    @Modifying @Transactional
    @Query(nativeQuery = true, value = """
            UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch
             WHERE sku = :sku AND writer_epoch < :epoch""")
    int setQuantity(String sku, int quantity, @FencingEpoch long epoch);
}
