package cases.jooq;

import static cases.jooq.generated.Inventory.INVENTORY;

import org.jooq.Condition;

final class StockConditions {

    private StockConditions() {}

    static Condition olderThan(long epoch) {
        return INVENTORY.WRITER_EPOCH.lt(epoch);
    }

    static Condition otherThan(long epoch) {
        return INVENTORY.WRITER_EPOCH.ne(epoch);
    }

    static Condition olderThanNow() {
        return INVENTORY.WRITER_EPOCH.lt(System.currentTimeMillis());
    }
}
