package cases.expressions;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.data.repository.query.Param;

/** Spring asks a parameter for its properties. */
interface StockExpressions extends Repository<Object, Long> {

    record Change(String sku, @FencingEpoch long epoch) {}

    record Row(String sku, long epoch) {}

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = :#{#c.epoch} WHERE sku = :#{#c.sku} AND writer_epoch < :#{#c.epoch}")
    int change(@Param("c") Change change);

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = :#{#r.epoch} WHERE sku = :#{#r.sku} AND writer_epoch < :#{#r.epoch}")
    int row(@Param("r") Row row);

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = :#{#token.epoch()} WHERE sku = :sku AND writer_epoch < :#{#token.epoch()}")
    int token(@Param("sku") String sku, @Param("token") FencingToken token);

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = ?1 WHERE sku = ?2 AND writer_epoch < ?1")
    int version(long version, String sku);

    // expect: none
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = ?1 WHERE sku = ?2 AND writer_epoch < ?1")
    int epoch(@FencingEpoch long epoch, String sku);
}
