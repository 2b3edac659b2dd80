package cases.sources;

import com.baomidou.mybatisplus.annotation.TableName;

@TableName("inventory")
class StockItem {
    String sku;
}
