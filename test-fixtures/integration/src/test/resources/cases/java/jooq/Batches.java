package cases.jooq;

import static org.jooq.impl.DSL.field;

import cases.jooq.generated.InventoryRecord;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.Result;
import org.jooq.TableRecord;

class Batches {

    private final DSLContext dsl;

    Batches(DSLContext dsl) {
        this.dsl = dsl;
    }

    void two(InventoryRecord one, InventoryRecord other) {
        // expect: UnfencedWrite
        dsl.batchInsert(one, other).execute();
    }

    void where(InventoryRecord one) {
        // expect: UnfencedWrite
        dsl.executeUpdate(one, field("id", Long.class).eq(1L));
    }

    void result(Result<InventoryRecord> result) {
        // expect: UnfencedWrite
        dsl.batchUpdate(result).execute();
    }

    void open(List<? extends TableRecord<?>> rows) {
        // expect: UnverifiableWrite
        rows.forEach(TableRecord::insert);
    }
}
