package cases.jooq;

import static org.jooq.impl.DSL.excluded;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.name;
import static org.jooq.impl.DSL.table;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;

/** Columns that are named with their table, and conditions that begin with one that says nothing of the epoch. */
class QualifiedColumns {

    private static final Table<Record> STOCK = table(name("inventory"));
    private static final Field<String> SKU = field(name("inventory", "sku"), String.class);
    private static final Field<Integer> AMOUNT = field(name("inventory", "quantity"), Integer.class);
    private static final Field<Long> EPOCH = field(name("inventory", "writer_epoch"), Long.class);

    private final DSLContext dsl;

    QualifiedColumns(DSLContext dsl) {
        this.dsl = dsl;
    }

    @FencedWrite("inventory")
    int upsert(String sku, int n, @FencingEpoch long epoch) {
        // expect: UnfencedInsert
        return dsl.insertInto(STOCK, SKU, AMOUNT, EPOCH)
                .values(sku, n, epoch)
                .onConflict(SKU)
                .doUpdate()
                .set(AMOUNT, excluded(AMOUNT))
                .set(EPOCH, excluded(EPOCH))
                .where(EPOCH.lt(excluded(EPOCH)))
                .execute();
    }

    @FencedWrite("inventory")
    int drop(List<String> skus, @FencingEpoch long epoch) {
        Condition older = SKU.in(skus).and(EPOCH.lessThan(epoch));
        return dsl.deleteFrom(STOCK).where(older).execute();
    }

    @FencedWrite("inventory")
    int dropLike(String prefix, @FencingEpoch long epoch) {
        return dsl.deleteFrom(STOCK)
                .where(SKU.like(prefix).and(EPOCH.lt(epoch)))
                .execute();
    }

    @FencedWrite("inventory")
    int dropEither(List<String> skus, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return dsl.deleteFrom(STOCK).where(SKU.in(skus).or(EPOCH.lt(epoch))).execute();
    }

    @FencedWrite("inventory")
    int upsertAnother(String sku, int n, @FencingEpoch long epoch) {
        // expect: EpochNotFromClaim
        return dsl.insertInto(STOCK, SKU, AMOUNT, EPOCH)
                .values(sku, n, epoch)
                .onConflict(SKU)
                .doUpdate()
                .set(AMOUNT, excluded(AMOUNT))
                .set(EPOCH, excluded(EPOCH))
                .where(EPOCH.lt(excluded(AMOUNT).cast(Long.class)))
                .execute();
    }
}
