import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.core.toolkit.Wrappers;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.springframework.scheduling.annotation.Scheduled;

class Restocking {
    @TableName("stock")
    static class Stock {
        Long id;
    }

    interface Stocks extends BaseMapper<Stock> {}

    Stocks stocks;
    DSLContext sql;

    @Scheduled(fixedDelay = 1000)
    void purge() {
        stocks.delete(Wrappers.<Stock>query()
                .lt("qty", 0)
                .last("limit 1000"));
    }

    @Scheduled(fixedDelay = 1000)
    void cap() {
        stocks.update(Wrappers.<Stock>update().set("qty", 9).apply("qty > 9"));
    }

    @Scheduled(fixedDelay = 1000)
    void add() {
        stocks.update(Wrappers.<Stock>update().setIncrBy("qty", 1).eq("id", 1));
    }

    @Scheduled(fixedDelay = 1000)
    void clear() {
        stocks.update(Wrappers.<Stock>update().set("qty", 0).not(other -> other.eq("id", 1)));
    }

    @Scheduled(fixedDelay = 1000)
    void drop() {
        sql.deleteFrom(DSL.table("stock")).where(DSL.field("qty < 0 OR id").eq(1)).execute();
    }

    public void trim(int rows) {
        stocks.delete(Wrappers.<Stock>query().eq("qty", 0).last("limit " + rows));
    }
}
