package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.namedparam.BeanPropertySqlParameterSource;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/** Objects that are built step by step, or that turn themselves into values. */
class Commands {

    private static final String TAKE = "UPDATE inventory SET quantity = quantity - :quantity, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";

    /** Built where it is needed. */
    static final class Take {
        private final String sku;
        private final int quantity;
        private final long epoch;

        private Take(Builder builder) {
            this.sku = builder.sku;
            this.quantity = builder.quantity;
            this.epoch = builder.epoch;
        }

        static Builder builder() {
            return new Builder();
        }

        public String getSku() {
            return sku;
        }

        public int getQuantity() {
            return quantity;
        }

        public long getEpoch() {
            return epoch;
        }

        static final class Builder {
            private String sku;
            private int quantity;
            private long epoch;

            Builder sku(String sku) {
                this.sku = sku;
                return this;
            }

            Builder quantity(int quantity) {
                this.quantity = quantity;
                return this;
            }

            Builder epoch(long epoch) {
                this.epoch = epoch;
                return this;
            }

            Take build() {
                return new Take(this);
            }
        }
    }

    record Restocked(String sku, int quantity, FencingToken token) {

        long epoch() {
            return token.epoch();
        }

        SqlParameterSource toSource() {
            return new MapSqlParameterSource("sku", sku).addValue("quantity", quantity).addValue("epoch", token.epoch());
        }

        Map<String, Object> toMap(long version) {
            return Map.of("sku", sku, "quantity", quantity, "epoch", version);
        }
    }

    private final NamedParameterJdbcTemplate named;

    Commands(NamedParameterJdbcTemplate named) {
        this.named = named;
    }

    @FencedWrite("inventory")
    int built(String sku, FencingToken token) {
        Take take = Take.builder().sku(sku).quantity(1).epoch(token.epoch()).build();
        // expect: none
        return named.update(TAKE, new BeanPropertySqlParameterSource(take));
    }

    @FencedWrite("inventory")
    int builtByClock(String sku) {
        // expect: EpochNotFromClaim
        Take take = Take.builder().sku(sku).quantity(1).epoch(System.currentTimeMillis()).build();

        return named.update(TAKE, new BeanPropertySqlParameterSource(take));
    }

    @FencedWrite("inventory")
    int source(Restocked restocked) {
        // expect: none
        return named.update(TAKE, restocked.toSource());
    }

    @FencedWrite("inventory")
    int bean(Restocked restocked) {
        // expect: none
        return named.update(TAKE, new BeanPropertySqlParameterSource(restocked));
    }

    @FencedWrite("inventory")
    int mapOfVersion(Restocked restocked, long version) {
        // expect: EpochNotFromClaim
        return named.update(TAKE, restocked.toMap(version));
    }

    @FencedWrite("inventory")
    int mapOfEpoch(Restocked restocked, @FencingEpoch long epoch) {
        // expect: none
        return named.update(TAKE, restocked.toMap(epoch));
    }

    @FencedWrite("inventory")
    int[] sources(List<Restocked> all) {
        // expect: none
        return named.batchUpdate(TAKE, all.stream().map(Restocked::toSource).toArray(SqlParameterSource[]::new));
    }

    @FencedWrite("inventory")
    int later(String sku, @FencingEpoch long epoch) {
        MapSqlParameterSource params = new MapSqlParameterSource();
        params.addValue("sku", sku);
        params.addValue("quantity", 1);
        Epochs.add(params, epoch);
        // expect: none
        return named.update(TAKE, params);
    }

    @FencedWrite("inventory")
    int laterByClock(String sku) {
        MapSqlParameterSource params = new MapSqlParameterSource();
        params.addValue("sku", sku);
        params.addValue("quantity", 1);
        // expect: EpochNotFromClaim
        Epochs.add(params, System.nanoTime());

        return named.update(TAKE, params);
    }
}
