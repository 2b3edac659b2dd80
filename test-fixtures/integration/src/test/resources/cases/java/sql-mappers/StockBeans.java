package cases.mappers;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Update;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.sqlobject.customizer.BindBean;
import org.jdbi.v3.sqlobject.customizer.BindMethods;
import org.jdbi.v3.sqlobject.statement.SqlUpdate;

/** The epoch is a property of what a mapper's method is given. */
class StockBeans {

    record Change(String sku, @FencingEpoch long epoch) {}

    record Row(String sku, long epoch) {}

    record Job(String sku, FencingToken token) {}

    interface Mapped {

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{epoch} WHERE sku = #{sku} AND writer_epoch < #{epoch}")
        int change(Change change);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{epoch} WHERE sku = #{sku} AND writer_epoch < #{epoch}")
        int row(Row row);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{row.epoch} WHERE sku = #{row.sku} AND writer_epoch < #{row.epoch}")
        int namedRow(@Param("row") Row row, @Param("by") String by);

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{c.epoch} WHERE sku = #{c.sku} AND writer_epoch < #{c.epoch}")
        int namedChange(@Param("c") Change change);

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{token.epoch} WHERE sku = #{sku} AND writer_epoch < #{token.epoch}")
        int job(Job job);

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{j.token.epoch} WHERE sku = #{j.sku} AND writer_epoch < #{j.token.epoch}")
        int namedJob(@Param("j") Job job);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{epoch} WHERE sku = #{sku} AND writer_epoch < #{epoch}")
        int map(Map<String, Object> values);

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{epoch} WHERE sku = #{row.sku} AND writer_epoch < #{epoch}")
        int rowAndEpoch(@Param("row") Row row, @Param("epoch") @FencingEpoch long epoch);
    }

    interface Bound {

        // expect: none
        @FencedWrite("inventory")
        @SqlUpdate("UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
        int change(@BindMethods Change change);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @SqlUpdate("UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
        int row(@BindBean Row row);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @SqlUpdate("UPDATE inventory SET quantity = 0, writer_epoch = :r.epoch WHERE sku = :r.sku AND writer_epoch < :r.epoch")
        int prefixed(@BindBean("r") Row row);
    }

    @FencedWrite("inventory")
    int bean(Handle handle, Row row) {
        // expect: EpochNotFromClaim
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch")
                .bindBean(row)
                .execute();
    }

    @FencedWrite("inventory")
    int methods(Handle handle, Change change) {
        // expect: none
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch")
                .bindMethods(change)
                .execute();
    }

    @FencedWrite("inventory")
    int beanAndEpoch(Handle handle, Row row, FencingToken token) {
        // expect: none
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :r.sku AND writer_epoch < :epoch")
                .bindBean("r", row)
                .bind("epoch", token.epoch())
                .execute();
    }

    @FencedWrite("inventory")
    int prefixed(Handle handle, Row row) {
        // expect: EpochNotFromClaim
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :r.sku AND writer_epoch < :r.epoch")
                .bindBean("r", row)
                .execute();
    }

    @FencedWrite("inventory")
    int map(Handle handle, Map<String, ?> values) {
        // expect: EpochNotFromClaim
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch")
                .bindMap(values)
                .execute();
    }

    @FencedWrite("inventory")
    int[] batch(Handle handle, List<String> skus, FencingToken token) {
        var batch = handle.prepareBatch("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch");
        for (String sku : skus) {
            batch.bind("sku", sku).bind("epoch", token.epoch()).add();
        }
        // expect: none
        return batch.execute();
    }
}
