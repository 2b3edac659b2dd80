package cases.jooq;

import static cases.jooq.generated.Inventory.INVENTORY;
import static org.jooq.impl.DSL.condition;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/** Conditions as text, with what is bound to them behind it. */
class PlainConditions {

    private final DSLContext dsl;

    PlainConditions(DSLContext dsl) {
        this.dsl = dsl;
    }

    @FencedWrite("inventory")
    int where(String sku, @FencingEpoch long epoch) {
        // expect: none
        return dsl.update(INVENTORY)
                .set(INVENTORY.WRITER_EPOCH, epoch)
                .where("sku = ? and writer_epoch < ?", sku, epoch)
                .execute();
    }

    @FencedWrite("inventory")
    int whereByClock(String sku, @FencingEpoch long epoch) {
        // expect: EpochNotFromClaim
        return dsl.update(INVENTORY)
                .set(INVENTORY.WRITER_EPOCH, epoch)
                .where("sku = ? and writer_epoch < ?", sku, System.nanoTime())
                .execute();
    }

    @FencedWrite("inventory")
    int ofCondition(String sku, @FencingEpoch long epoch) {
        // expect: none
        return dsl.deleteFrom(INVENTORY)
                .where(INVENTORY.SKU.eq(sku))
                .and(condition("writer_epoch < ?", epoch))
                .execute();
    }

    @FencedWrite("inventory")
    int ofConditionInVariable(String sku, @FencingEpoch long epoch) {
        Condition fence = DSL.condition("writer_epoch < {0}", DSL.val(epoch));
        // expect: none
        return dsl.deleteFrom(INVENTORY).where(INVENTORY.SKU.eq(sku), fence).execute();
    }

    @FencedWrite("inventory")
    int ofConditionByClock(String sku) {
        // expect: EpochNotFromClaim
        return dsl.deleteFrom(INVENTORY)
                .where(INVENTORY.SKU.eq(sku))
                .and(condition("writer_epoch < ?", System.currentTimeMillis()))
                .execute();
    }

    @FencedWrite("inventory")
    int andByVersion(String sku, long version) {
        // expect: EpochNotFromClaim
        return dsl.deleteFrom(INVENTORY)
                .where(INVENTORY.SKU.eq(sku))
                .and("writer_epoch < ?", version)
                .execute();
    }
}
