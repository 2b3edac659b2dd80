package cases.mappers;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.annotations.UpdateProvider;
import org.apache.ibatis.jdbc.SQL;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.sqlobject.customizer.BindMap;
import org.jdbi.v3.sqlobject.statement.SqlUpdate;

/** A command holds the token of its claim, and gives its epoch to the statement that it is bound to. */
class Commands {

    static class Command {
        private final String sku;
        private final FencingToken token;
        private int quantity;

        Command(String sku, FencingToken token) {
            this.sku = sku;
            this.token = token;
        }

        public String getSku() {
            return sku;
        }

        public FencingToken getToken() {
            return token;
        }

        public long getEpoch() {
            return token.epoch();
        }

        public int getQuantity() {
            return quantity;
        }
    }

    interface Mapped {
        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = #{quantity}, writer_epoch = #{epoch} WHERE sku = #{sku} AND writer_epoch < #{epoch}")
        int put(Command command);

        // expect: none
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = #{c.quantity}, writer_epoch = #{c.token.epoch, jdbcType=BIGINT} WHERE sku = #{c.sku} AND writer_epoch < #{c.token.epoch, jdbcType=BIGINT}")
        int putNamed(@Param("c") Command command);

        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @Update("UPDATE inventory SET quantity = 0, writer_epoch = #{quantity} WHERE sku = #{sku} AND writer_epoch < #{quantity}")
        int wrong(Command command);

        // expect: none
        @FencedWrite("inventory")
        @Update({"<script>UPDATE inventory", "<set><if test='q != null'>quantity = #{q},</if> writer_epoch = #{token.epoch}</set>",
                "WHERE sku IN <foreach collection='skus' item='sku' open='(' close=')' separator=','>#{sku}</foreach>",
                "AND writer_epoch &lt; #{token.epoch}</script>"})
        int all(@Param("skus") List<String> skus, @Param("q") Integer q, @Param("token") FencingToken token);

        @FencedWrite("inventory")
        @UpdateProvider(Provider.class)
        int provided(@Param("sku") String sku, @Param("epoch") long epoch);
    }

    static class Provider {
        String provideSql() {
            // expect: EpochNotFromClaim
            return new SQL().UPDATE("inventory").SET("writer_epoch = #{epoch}").WHERE("sku = #{sku}", "writer_epoch < #{epoch}").toString();
        }
    }

    interface Bound {
        // expect: EpochNotFromClaim
        @FencedWrite("inventory")
        @SqlUpdate("UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
        int map(@BindMap Map<String, ?> values);
    }

    @FencedWrite("inventory")
    int map(Handle handle, String sku, FencingToken token) {
        Map<String, Object> values = new HashMap<>();
        values.put("sku", sku);
        values.put("epoch", token.epoch());
        // expect: none
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch").bindMap(values).execute();
    }

    @FencedWrite("inventory")
    int bean(Jdbi jdbi, Command command) {
        // expect: none
        return jdbi.withHandle(h -> h.createUpdate("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch").bindBean(command).execute());
    }

    @FencedWrite("inventory")
    int madeBean(Handle handle, String sku, @FencingEpoch long epoch) {
        // expect: none
        return handle.createUpdate("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch")
                .bindBean(new Object() {
                    public String getSku() {
                        return sku;
                    }

                    public long getEpoch() {
                        return epoch;
                    }
                })
                .execute();
    }
}
