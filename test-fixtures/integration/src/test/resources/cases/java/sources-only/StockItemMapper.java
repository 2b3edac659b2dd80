package cases.sources;

import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import org.apache.ibatis.annotations.Param;

interface StockItemMapper extends BaseMapper<StockItem> {

    // expect: UnfencedWrite
    int updateById(@Param("et") StockItem item);

    int updateQuantities(int quantity);
}
