package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.stream.Stream;

/** What is bound by the application's own layer over JDBC. */
class DbCallers {

    private static final String ZERO =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String DROP = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";

    private final Db db;

    DbCallers(Db db) {
        this.db = db;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return db.update(ZERO, token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int changedPlaces(String sku, FencingToken token) {
        // expect: EpochNotFromClaim
        return db.update(ZERO, sku, token.epoch(), token.epoch());
    }

    @FencedWrite("inventory")
    int chained(String sku, FencingToken token) {
        Object[] values = Stream.of(List.<Object>of(token.epoch(), sku), List.<Object>of(token.epoch()))
                .flatMap(List::stream)
                .toArray();
        return db.update(ZERO, values);
    }

    @FencedWrite("inventory")
    int next(String sku, FencingToken token) {
        // expect: EpochNotFromClaim
        return db.update(DROP, sku, token.epoch() + 1);
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        return db.bound(DROP, statement -> {
            statement.setString(1, sku);
            statement.setLong(2, token.epoch());
        });
    }

    @FencedWrite("inventory")
    int dropByVersion(String sku, long version) {
        return db.bound(DROP, statement -> {
            statement.setString(1, sku);
            // expect: EpochNotFromClaim
            statement.setLong(2, version);
        });
    }

    @FencedWrite("inventory")
    void forgotten(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        db.run(DROP, sku, token.epoch());
    }

    int request(String sku) {
        return db.update("DELETE FROM request WHERE sku = ?", sku);
    }
}
