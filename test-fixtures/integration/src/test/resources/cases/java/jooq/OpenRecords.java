package cases.jooq;

import static org.jooq.impl.DSL.table;

import cases.jooq.generated.InventoryRecord;
import java.util.Collection;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.TableRecord;
import org.jooq.UpdatableRecord;

/** Records of which nobody says whose rows they are. */
class OpenRecords {

    private final DSLContext dsl;

    OpenRecords(DSLContext dsl) {
        this.dsl = dsl;
    }

    void store(UpdatableRecord<?> record) {
        // expect: UnverifiableWrite
        record.store();
    }

    void insert(TableRecord<?> record) {
        // expect: UnverifiableWrite
        dsl.executeInsert(record);
    }

    void all(Collection<? extends UpdatableRecord<?>> records) {
        // expect: UnverifiableWrite
        dsl.batchStore(records).execute();
    }

    void list(List<UpdatableRecord<?>> records) {
        // expect: UnverifiableWrite
        dsl.batchUpdate(records).execute();
    }

    <R extends TableRecord<R>> void insertAll(List<R> records) {
        // expect: UnverifiableWrite
        dsl.batchInsert(records).execute();
    }

    <R extends UpdatableRecord<R>> void remove(R record) {
        // expect: UnverifiableWrite
        record.delete();
    }

    <R extends UpdatableRecord<R>> void storeEach(List<R> records) {
        // expect: UnverifiableWrite
        records.forEach(UpdatableRecord::store);
    }

    void removeEach(List<InventoryRecord> records) {
        // expect: UnfencedWrite
        records.forEach(UpdatableRecord::delete);
    }

    <R extends UpdatableRecord<R>> void refreshEach(List<R> records) {
        // expect: none
        records.forEach(UpdatableRecord::refresh);
    }

    void inTransaction() {
        // expect: UnfencedWrite
        dsl.transaction(tx -> tx.dsl().deleteFrom(table("inventory")).execute());
    }
}
