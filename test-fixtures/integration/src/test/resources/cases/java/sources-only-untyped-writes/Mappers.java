package example;

import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.extension.toolkit.Db;
import java.util.List;

@TableName("stock")
class Stock {}

@TableName("depot")
class Depot {}

interface BatchMapper<T> extends BaseMapper<T> {

    // expect: UnverifiableWrite
    default boolean putAll(List<T> rows) {
        return Db.saveBatch(rows);
    }

    // expect: none
    default boolean put(T row) {
        return putAll(List.of(row));
    }

    default T byId(long id) {
        return selectById(id);
    }
}

interface StockMapper extends BatchMapper<Stock> {

    // expect: UnfencedWrite
    int updateById(Stock stock);
}

interface DepotMapper extends BatchMapper<Depot> {}
