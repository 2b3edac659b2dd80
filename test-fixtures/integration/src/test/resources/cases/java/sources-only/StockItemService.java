package cases.sources;

import com.baomidou.mybatisplus.core.conditions.query.QueryWrapper;
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;

class StockItemService extends ServiceImpl<StockItemMapper, StockItem> {

    void restock(List<StockItem> items) {
        // expect: UnfencedWrite
        saveBatch(items);

        // expect: UnfencedWrite
        this.removeById(7L);

        // expect: UnfencedWrite
        baseMapper.insert(items.get(0));

        // expect: UnfencedWrite
        lambdaUpdate().eq(item -> item.sku, "A1").set(item -> item.sku, "A2").update();
    }

    @FencedWrite("inventory")
    boolean fenced(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: none
        return lambdaUpdate()
                .eq(StockItem::getSku, sku)
                .lt(StockItem::getWriterEpoch, epoch)
                .set(StockItem::getQuantity, quantity)
                .set(StockItem::getWriterEpoch, epoch)
                .update();
    }

    @FencedWrite("inventory")
    boolean notCompared(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return update().eq("sku", sku).set("writer_epoch", epoch).update();
    }

    @FencedWrite("inventory")
    int byMapper(String sku, @FencingEpoch long epoch) {
        // expect: none
        return baseMapper.delete(new QueryWrapper<StockItem>().eq("sku", sku).lt("writer_epoch", epoch));
    }

    List<StockItem> all() {
        // expect: none
        return list();
    }
}
