package cases.jooq;

import static cases.jooq.generated.Inventory.INVENTORY;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Query;
import org.jooq.impl.DSL;

/** The condition comes from a method, or the whole statement from text. */
class HandedConditions {

    private final DSLContext dsl;

    HandedConditions(DSLContext dsl) {
        this.dsl = dsl;
    }

    @FencedWrite("inventory")
    int ofHelper(String sku, FencingToken token) {
        // expect: none
        return dsl.update(INVENTORY)
                .set(INVENTORY.WRITER_EPOCH, token.epoch())
                .where(INVENTORY.SKU.eq(sku).and(olderThan(token.epoch())))
                .execute();
    }

    @FencedWrite("inventory")
    int ofHelperByClock(String sku) {
        // expect: EpochNotFromClaim
        return dsl.deleteFrom(INVENTORY).where(INVENTORY.SKU.eq(sku)).and(olderThan(System.nanoTime())).execute();
    }

    private static Condition olderThan(long epoch) {
        return INVENTORY.WRITER_EPOCH.lt(epoch);
    }

    @FencedWrite("inventory")
    int ofAnotherClass(String sku, FencingToken token) {
        // expect: none
        return dsl.deleteFrom(INVENTORY).where(INVENTORY.SKU.eq(sku)).and(StockConditions.olderThan(token.epoch())).execute();
    }

    @FencedWrite("inventory")
    int ofAnotherClassWithoutOrder(String sku, FencingToken token) {
        // expect: MissingEpochPredicate
        return dsl.deleteFrom(INVENTORY).where(INVENTORY.SKU.eq(sku)).and(StockConditions.otherThan(token.epoch())).execute();
    }

    @FencedWrite("inventory")
    int ofAnotherClassByClock(String sku) {
        // expect: EpochNotFromClaim
        return dsl.deleteFrom(INVENTORY).where(INVENTORY.SKU.eq(sku)).and(StockConditions.olderThanNow()).execute();
    }

    @FencedWrite("inventory")
    int plainQuery(String sku, long version) {
        // expect: EpochNotFromClaim
        Query query = dsl.query("delete from inventory where sku = ? and writer_epoch < ?", sku, version);

        return query.execute();
    }

    @FencedWrite("inventory")
    int inlined(String sku, @FencingEpoch long epoch) {
        // expect: none
        return dsl.deleteFrom(INVENTORY)
                .where(INVENTORY.SKU.eq(sku), INVENTORY.WRITER_EPOCH.lessThan(DSL.inline(epoch)))
                .execute();
    }

    @FencedWrite("inventory")
    int counted(List<String> skus) {
        int done = 0;
        for (int i = 0; i < skus.size(); i++) {
            // expect: EpochNotFromClaim
            done += dsl.deleteFrom(INVENTORY).where(INVENTORY.SKU.eq(skus.get(i)), INVENTORY.WRITER_EPOCH.lt((long) i)).execute();
        }
        return done;
    }
}
