package cases.sources;

import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;

class SupplierService extends ServiceImpl<SupplierMapper, Supplier> {

    private final StockItemService stock;

    SupplierService(StockItemService stock) {
        this.stock = stock;
    }

    void close(Supplier supplier, StockItem item) {
        // expect: none
        updateById(supplier);
        baseMapper.deleteById(7L);

        // expect: UnfencedWrite
        stock.saveOrUpdate(item);
    }
}
