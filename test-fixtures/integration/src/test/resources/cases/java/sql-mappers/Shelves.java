package cases.mappers;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.session.SqlSession;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.sqlobject.customizer.Bind;
import org.jdbi.v3.sqlobject.statement.SqlBatch;
import org.jdbi.v3.sqlobject.statement.SqlUpdate;

/** A version is no epoch, whether it is asked of one object or of each in a loop. */
class Shelves {

    record Shelf(String sku, int quantity, long version) {}

    interface Mapped {

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = #{s.quantity}, writer_epoch = #{s.version} WHERE sku = #{s.sku} AND writer_epoch < #{s.version}")
        int put(@Param("s") Shelf shelf);

        // expect: UnfencedInsert
        @FencedWrite("inventory")
        @Insert("""
                <script>
                INSERT INTO inventory (sku, quantity, writer_epoch) VALUES
                <foreach item="s" collection="shelves" separator=",">(#{s.sku}, #{s.quantity}, #{epoch})</foreach>
                </script>""")
        int add(@Param("shelves") List<Shelf> shelves, @Param("epoch") @FencingEpoch long epoch);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @Insert("""
                <script>
                INSERT INTO inventory (sku, quantity, writer_epoch) VALUES
                <foreach item="s" collection="list" separator=",">(#{s.sku}, #{s.quantity}, #{s.version})</foreach>
                </script>""")
        int addAll(List<Shelf> shelves);

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{value} WHERE writer_epoch < #{value}")
        int clear(@FencingEpoch long epoch);
    }

    interface Bound {

        // expect: none
        @FencedWrite("inventory")
        @SqlUpdate("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?")
        int clear(@FencingEpoch long epoch, String sku, @FencingEpoch long again);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @SqlBatch("UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
        int[] clearAll(@Bind("sku") List<String> skus, @Bind("epoch") List<Long> epochs);
    }

    @FencedWrite("inventory")
    int[] batch(Jdbi jdbi, List<Shelf> shelves, FencingToken token) {
        // expect: none
        return jdbi.withHandle(handle -> {
            PreparedBatch batch = handle.prepareBatch(
                    "UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch");
            shelves.forEach(shelf -> batch.bindMethods(shelf).bind("epoch", token.epoch()).add());
            return batch.execute();
        });
    }

    @FencedWrite("inventory")
    int[] batchOfVersions(Handle handle, List<Shelf> shelves) {
        PreparedBatch batch = handle.prepareBatch(
                "UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch");
        for (Shelf shelf : shelves) {
            // expect: EpochNotFromClaim
            batch.bindMethods(shelf).bind("epoch", shelf.version()).add();
        }

        return batch.execute();
    }

    @FencedWrite("inventory")
    int positional(Handle handle, String sku, long generation) {
        // expect: EpochNotFromClaim
        return handle.createUpdate("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?")
                .bind(0, sku)
                .bind(1, generation)
                .execute();
    }
}
