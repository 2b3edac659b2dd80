package cases.sources;

import com.baomidou.mybatisplus.core.conditions.query.LambdaQueryWrapper;
import com.baomidou.mybatisplus.core.conditions.query.QueryWrapper;
import com.baomidou.mybatisplus.core.conditions.update.LambdaUpdateWrapper;
import com.baomidou.mybatisplus.core.conditions.update.UpdateWrapper;
import com.baomidou.mybatisplus.core.toolkit.Wrappers;
import com.baomidou.mybatisplus.extension.conditions.update.LambdaUpdateChainWrapper;
import com.baomidou.mybatisplus.extension.toolkit.ChainWrappers;
import com.baomidou.mybatisplus.extension.toolkit.Db;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.List;

/** What MyBatis-Plus writes is what its wrappers say. */
class StockItemWrappers {

    private final StockItemMapper stocks;
    private final SupplierMapper suppliers;

    StockItemWrappers(StockItemMapper stocks, SupplierMapper suppliers) {
        this.stocks = stocks;
        this.suppliers = suppliers;
    }

    @FencedWrite("inventory")
    int fenced(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: none
        return stocks.update(
                null,
                new UpdateWrapper<StockItem>()
                        .eq("sku", sku)
                        .lt("writer_epoch", epoch)
                        .set("quantity", quantity)
                        .set("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int fencedByGetters(String sku, int quantity, FencingToken token) {
        // expect: none
        return stocks.update(new LambdaUpdateWrapper<StockItem>()
                .set(StockItem::getQuantity, quantity)
                .set(StockItem::getWriterEpoch, token.epoch())
                .eq(StockItem::getSku, sku)
                .lt(StockItem::getWriterEpoch, token.epoch()));
    }

    @FencedWrite("inventory")
    int byVariable(String sku, Integer quantity, @FencingEpoch long epoch) {
        LambdaUpdateWrapper<StockItem> wrapper = Wrappers.lambdaUpdate();
        wrapper.eq(StockItem::getSku, sku);
        wrapper.lt(StockItem::getWriterEpoch, epoch);
        wrapper.set(quantity != null, StockItem::getQuantity, quantity);
        wrapper.set(StockItem::getWriterEpoch, epoch);

        // expect: none
        return stocks.update(null, wrapper);
    }

    @FencedWrite("inventory")
    int ofHelper(String sku, @FencingEpoch long epoch) {
        // expect: none
        return stocks.update(null, fence(epoch).eq(StockItem::getSku, sku));
    }

    private static LambdaUpdateWrapper<StockItem> fence(long epoch) {
        return new LambdaUpdateWrapper<StockItem>().lt(StockItem::getWriterEpoch, epoch).set(StockItem::getWriterEpoch, epoch);
    }

    @FencedWrite("inventory")
    int widenedElsewhere(String sku, @FencingEpoch long epoch) {
        LambdaUpdateWrapper<StockItem> wrapper = fence(epoch);
        add(wrapper, sku);

        // expect: MissingEpochPredicate
        return stocks.update(null, wrapper);
    }

    private static void add(LambdaUpdateWrapper<StockItem> wrapper, String sku) {
        wrapper.or().eq(StockItem::getSku, sku);
    }

    @FencedWrite("inventory")
    int notCompared(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return stocks.update(null, new UpdateWrapper<StockItem>().eq("sku", sku).set("quantity", quantity).set("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int sometimesCompared(String sku, Long epochOrNull, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return stocks.update(null, new UpdateWrapper<StockItem>().eq("sku", sku).lt(epochOrNull != null, "writer_epoch", epoch).set("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int notStored(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: EpochNotAdvanced
        return stocks.update(null, new UpdateWrapper<StockItem>().eq("sku", sku).lt("writer_epoch", epoch).set("quantity", quantity));
    }

    @FencedWrite("inventory")
    int widened(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return stocks.update(null, new UpdateWrapper<StockItem>().set("writer_epoch", epoch).eq("sku", sku).or().lt("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int widenedInFront(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return stocks.update(null, new UpdateWrapper<StockItem>().set("writer_epoch", epoch).eq("sku", sku).or().eq("quantity", 0).lt("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int nested(String sku, @FencingEpoch long epoch) {
        // expect: none
        return stocks.update(null, new UpdateWrapper<StockItem>()
                .set("writer_epoch", epoch)
                .and(each -> each.eq("sku", sku).or().eq("quantity", 0))
                .and(each -> each.isNull("writer_epoch").or().lt("writer_epoch", epoch)));
    }

    @FencedWrite("inventory")
    int asText(String sku, @FencingEpoch long epoch) {
        // expect: none
        return stocks.update(null, new UpdateWrapper<StockItem>()
                .setSql("quantity = quantity - 1")
                .set("writer_epoch", epoch)
                .eq("sku", sku)
                .apply("writer_epoch < {0}", epoch));
    }

    @FencedWrite("inventory")
    int deleted(List<String> skus, @FencingEpoch long epoch) {
        // expect: none
        return stocks.delete(new QueryWrapper<StockItem>().in("sku", skus).lt("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int deletedByGetter(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return stocks.delete(new LambdaQueryWrapper<StockItem>().eq(StockItem::getSku, sku));
    }

    @FencedWrite("inventory")
    boolean chained(String sku, @FencingEpoch long epoch) {
        // expect: none
        return new LambdaUpdateChainWrapper<>(stocks).eq(StockItem::getSku, sku).lt(StockItem::getWriterEpoch, epoch).set(StockItem::getWriterEpoch, epoch).update();
    }

    @FencedWrite("inventory")
    boolean removedByChain(String sku, @FencingEpoch long epoch) {
        // expect: none
        return ChainWrappers.lambdaUpdateChain(stocks).eq(StockItem::getSku, sku).lt(StockItem::getWriterEpoch, epoch).remove();
    }

    @FencedWrite("inventory")
    void dropped(String sku, @FencingEpoch long epoch) {
        // expect: FencedResultIgnored
        stocks.delete(new QueryWrapper<StockItem>().lt("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int ofEntity(StockItem stock, String sku, @FencingEpoch long epoch) {
        // expect: UnverifiableWrite
        return stocks.update(stock, new UpdateWrapper<StockItem>().eq("sku", sku).lt("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int ofEntityWithEpoch(StockItem stock, String sku, @FencingEpoch long epoch) {
        // expect: none
        return stocks.update(stock, new UpdateWrapper<StockItem>().set("writer_epoch", epoch).eq("sku", sku).lt("writer_epoch", epoch));
    }

    @FencedWrite("inventory")
    int ofFilledEntity(String sku, @FencingEpoch long epoch) {
        StockItem stock = new StockItem();
        stock.setQuantity(0);
        stock.setWriterEpoch(epoch);

        // expect: none
        return stocks.update(stock, new UpdateWrapper<StockItem>().eq("sku", sku).lt("writer_epoch", epoch));
    }

    int outside(String sku, long epoch) {
        // expect: UnfencedWrite
        return stocks.update(null, new UpdateWrapper<StockItem>().eq("sku", sku).lt("writer_epoch", epoch).set("writer_epoch", epoch));
    }

    void outsideByDb(String sku) {
        // expect: UnfencedWrite
        Db.lambdaUpdate(StockItem.class).eq(StockItem::getSku, sku).set(StockItem::getQuantity, 0).update();

        // expect: UnfencedWrite
        Db.update(Wrappers.<StockItem>lambdaUpdate().eq(StockItem::getSku, sku).set(StockItem::getQuantity, 0));

        // expect: UnfencedWrite
        Db.remove(Wrappers.lambdaQuery(StockItem.class).eq(StockItem::getSku, sku));
    }

    int ofService(StockItemService service, String sku) {
        // expect: UnfencedWrite
        return service.getBaseMapper().delete(new QueryWrapper<StockItem>().eq("sku", sku));
    }

    int supplier(String name) {
        // expect: none
        return suppliers.update(null, new UpdateWrapper<Supplier>().eq("name", name).set("name", "x"))
                + suppliers.delete(Wrappers.<Supplier>lambdaQuery().eq(Supplier::getName, name));
    }

    List<StockItem> read(String sku) {
        LambdaQueryWrapper<StockItem> query = Wrappers.lambdaQuery(StockItem.class).eq(StockItem::getSku, sku);

        // expect: none
        return stocks.selectCount(query) > 0 ? stocks.selectList(query) : List.of();
    }
}
