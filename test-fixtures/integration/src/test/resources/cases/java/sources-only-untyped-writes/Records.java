package example;

import static example.db.Tables.DEPOT;
import static example.db.Tables.STOCK;

import example.db.tables.records.StockRecord;
import java.nio.file.Path;
import java.util.List;
import other.BaseDao;
import other.Rows;

class Records extends BaseDao {

    private Rows rows;

    void inferred(StockRecord record) {
        // expect: UnfencedWrite
        STOCK.newRecord().store();

        // expect: UnfencedWrite
        record.copy().store();

        // expect: UnfencedWrite
        record.setQuantity(1).setSku("a").update();

        // expect: none
        DEPOT.newRecord().store();
    }

    void unknown(StockRecord record, Path file) {
        // expect: UnverifiableWrite
        rows.first(STOCK).delete();

        // expect: UnverifiableWrite
        var found = rows.reload(record);
        found.delete();

        // expect: UnverifiableWrite
        rows.all(STOCK).forEach(row -> row.delete());

        // expect: UnverifiableWrite
        rows.current().store();

        // expect: none
        file.toFile().delete();
    }

    void onAnInheritedContext(List<StockRecord> records, String csv) {
        // expect: UnfencedWrite
        dsl.loadInto(STOCK).loadCSV(csv).fieldsCorresponding().execute();

        // expect: UnfencedWrite
        context().batchStore(records).execute();

        // expect: UnfencedWrite
        dsl.batchDelete(records).execute();

        // expect: none
        dsl.loadInto(DEPOT).loadCSV(csv).fieldsCorresponding().execute();
    }
}
