package cases.sources;

import com.baomidou.mybatisplus.core.conditions.update.UpdateWrapper;

class StockRows extends CommonRows<StockItem, StockItemMapper> {

    private final SupplierMapper suppliers;

    StockRows(StockItemMapper mapper, SupplierMapper suppliers) {
        super(mapper);
        this.suppliers = suppliers;
    }

    int clear() {
        // expect: UnfencedWrite
        return mapper.update(null, new UpdateWrapper<StockItem>().set("quantity", 0));
    }

    int forget(long id) {
        // expect: UnfencedWrite
        return mapper.deleteById(id);
    }

    long count() {
        // expect: none
        return mapper.selectCount(null);
    }

    int close(Supplier supplier) {
        // expect: none
        return suppliers.updateById(supplier);
    }
}
