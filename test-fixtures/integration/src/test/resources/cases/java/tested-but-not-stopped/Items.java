package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.LockModeType;
import java.util.*;
import org.springframework.data.jpa.repository.*;

interface Items extends JpaRepository<Item, String> {
    Item findByTarget(int target);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Item> findLockedBySku(String sku);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT i FROM Item i WHERE i.sku = :sku")
    Item locked(String sku);

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = i.quantity - :amount, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.writerEpoch < :epoch")
    int take(String sku, int amount, @FencingEpoch long epoch);

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = :quantity, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.writerEpoch <= :epoch")
    int store(String sku, int quantity, @FencingEpoch long epoch);

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = :next, i.writerEpoch = :epoch WHERE i.sku = :sku AND i.quantity = :old AND i.writerEpoch <= :epoch")
    int replace(String sku, int old, int next, @FencingEpoch long epoch);

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.sku IN :skus AND i.writerEpoch <= :epoch")
    int clear(Set<String> skus, @FencingEpoch long epoch);

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.sku IN :ids AND i.writerEpoch <= :epoch")
    int clearBinary(List<byte[]> ids, @FencingEpoch long epoch);

    @FencedWrite("inventory")
    @Modifying
    @Query("UPDATE Item i SET i.quantity = 0, i.writerEpoch = :epoch WHERE i.sku IN (:first, :second) AND i.target IN :targets AND i.writerEpoch <= :epoch")
    int clearBoth(String first, String second, Set<Integer> targets, @FencingEpoch long epoch);
}
