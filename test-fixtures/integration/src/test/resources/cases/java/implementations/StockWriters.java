package cases.implementations;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Classes without a name, and lambdas, that implement a method which is declared as a fenced write. */
class StockWriters {

    interface ByToken {
        @FencedWrite("inventory")
        int clear(String sku, FencingToken token);
    }

    interface ByEpoch {
        @FencedWrite("inventory")
        int clear(String sku, @FencingEpoch long epoch);
    }

    interface OfOrders {
        @FencedWrite("orders")
        int clear(String sku, @FencingEpoch long epoch);
    }

    interface Free {
        int clear(String sku, FencingToken token);
    }

    private static final String CLEAR =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private final JdbcTemplate jdbc;

    private final ByEpoch clearing = new ByEpoch() {
        @Override
        public int clear(String sku, long epoch) {
            return template().update(CLEAR, epoch, sku, epoch);
        }
    };

    StockWriters(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    private JdbcTemplate template() {
        return jdbc;
    }

    ByToken byToken() {
        return new ByToken() {
            @Override
            public int clear(String sku, FencingToken token) {
                return jdbc.update(CLEAR, token.epoch(), sku, token.epoch());
            }
        };
    }

    ByToken lambda() {
        return (sku, token) -> jdbc.update(
                "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, token.epoch());
    }

    ByEpoch local() {
        ByEpoch writer = (sku, epoch) -> {
            return jdbc.update("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, epoch);
        };
        return writer;
    }

    ByEpoch named() {
        class Clearing implements ByEpoch {
            @Override
            public int clear(String sku, long epoch) {
                return jdbc.update(CLEAR, epoch, sku, epoch);
            }
        }
        return new Clearing();
    }

    int passed(FencingToken token) {
        return run((sku, epoch) -> jdbc.update(CLEAR, epoch, sku, epoch), token);
    }

    private int run(ByEpoch writer, FencingToken token) {
        return writer.clear("a", token.epoch()) + clearing.clear("b", token.epoch());
    }

    ByEpoch withoutPredicate() {
        return new ByEpoch() {
            @Override
            public int clear(String sku, long epoch) {
                // expect: MissingEpochPredicate
                return jdbc.update("DELETE FROM inventory WHERE sku = ?", sku);
            }

            int empty(long epoch) {
                // expect: UnfencedWrite
                return jdbc.update("DELETE FROM inventory WHERE quantity = 0 AND writer_epoch < ?", epoch);
            }
        };
    }

    ByEpoch withAnotherEpoch(long epochOfAnother) {
        // expect: EpochNotFromClaim
        return (sku, epoch) ->
                jdbc.update("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, epochOfAnother);
    }

    Free free() {
        // expect: UnfencedWrite
        return (sku, token) -> jdbc.update(
                "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, token.epoch());
    }

    OfOrders ofOrders() {
        // expect: UnfencedWrite
        return (sku, epoch) -> jdbc.update(
                "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, epoch);
    }
}
