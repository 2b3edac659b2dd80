package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.sql.SQLException;
import java.util.*;
import javax.sql.DataSource;

public class Stock {
    private static final FencedRows ITEM = FencedRows.of("inventory").sharedCounter("job_epoch").where("sku = :sku");
    private static final FencedStatement SET_STOCK = FencedStatement.update(
            "UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch", ITEM);

    @FencedWrite("inventory")
    void setStock(DataSource pool, String sku, int quantity, Execution execution) throws SQLException {
        SET_STOCK.bind(execution).set("sku", sku).set("quantity", quantity).execute(pool).orThrow();
    }

    @FencedWrite("inventory")
    void setAll(DataSource pool, Map<String, Integer> quantities, Execution execution) throws SQLException {
        FencedBatch batch = SET_STOCK.batch(execution);
        quantities.forEach((sku, quantity) -> batch.add(Map.of("sku", sku, "quantity", quantity)));
        batch.execute(pool).forEach(WriteOutcome::orThrow);
    }

    @FencedWrite("inventory")
    void halve(FencedTransaction tx, String sku) throws SQLException {
        BoundRead read = FencedRead.locking("quantity", ITEM).bind(tx.token()).set("sku", sku);
        int quantity = read.one(tx.connection(), row -> row.getInt(1)).orElseThrow();
        SET_STOCK.bind(tx.token()).set("sku", sku).set("quantity", quantity / 2).execute(tx.connection()).orThrow();
        tx.completeOnCommit();
    }
}
