package cases.querydsl;

import com.example.tables.QInventory;
import com.example.tables.QInventoryRequest;
import com.querydsl.sql.Configuration;
import com.querydsl.sql.SQLQueryFactory;
import com.querydsl.sql.dml.SQLDeleteClause;
import com.querydsl.sql.dml.SQLInsertClause;
import com.querydsl.sql.dml.SQLUpdateClause;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.sql.Connection;
import java.util.List;

/** QueryDSL's statements of tables. */
class CrateTables {

    private static final QInventory i = QInventory.inventory;

    private final SQLQueryFactory queries;

    CrateTables(SQLQueryFactory queries) {
        this.queries = queries;
    }

    @FencedWrite("inventory")
    long fenced(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: none
        return queries.update(i)
                .set(List.of(i.quantity, i.writerEpoch), List.of(quantity, epoch))
                .where(i.sku.eq(sku).and(i.writerEpoch.lt(epoch)))
                .execute();
    }

    @FencedWrite("inventory")
    long unfenced(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return queries.update(i).set(i.quantity, quantity).set(i.writerEpoch, epoch).where(i.sku.eq(sku)).execute();
    }

    @FencedWrite("inventory")
    void add(Connection connection, Configuration configuration, String sku, @FencingEpoch long epoch) {
        // expect: UnfencedInsert
        queries.insert(i).columns(i.sku, i.quantity, i.writerEpoch).values(sku, 0, epoch).execute();

        // expect: EpochNotAdvanced
        new SQLInsertClause(connection, configuration, i).set(i.sku, sku).execute();
    }

    @FencedWrite("inventory")
    long inBatch(List<String> skus, @FencingEpoch long epoch) {
        // expect: none
        SQLUpdateClause update = queries.update(i);
        for (String sku : skus) {
            update.set(i.quantity, 0).set(i.writerEpoch, epoch).where(i.sku.eq(sku), i.writerEpoch.lt(epoch)).addBatch();
        }
        return update.execute();
    }

    @FencedWrite("inventory")
    long inBatchUnfenced(List<String> skus, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        SQLUpdateClause update = queries.update(i);
        for (String sku : skus) {
            update.set(i.quantity, 0).set(i.writerEpoch, epoch).where(i.sku.eq(sku)).addBatch();
        }
        return update.execute();
    }

    @FencedWrite("inventory")
    long rowsInBatch(List<String> skus, @FencingEpoch long epoch) {
        // expect: UnfencedInsert
        SQLInsertClause insert = queries.insert(i);
        for (String sku : skus) {
            insert.set(i.sku, sku).set(i.quantity, 0).set(i.writerEpoch, epoch).addBatch();
        }
        return insert.execute();
    }

    long outside(Connection connection, Configuration configuration, String sku) {
        // expect: UnfencedWrite
        return new SQLDeleteClause(connection, configuration, i).where(i.sku.eq(sku)).execute();
    }

    long merged(String sku) {
        // expect: UnfencedWrite
        return queries.merge(i).keys(i.sku).set(i.quantity, 0).execute();
    }

    long requests() {
        // expect: none
        return queries.delete(QInventoryRequest.inventoryRequest).execute();
    }
}
