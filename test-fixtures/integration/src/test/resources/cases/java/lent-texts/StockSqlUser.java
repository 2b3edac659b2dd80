package cases.lenttexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

class StockSqlUser {

    private final JdbcTemplate jdbc;

    StockSqlUser(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(StockSql.zero(), token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        return jdbc.update(StockSql.drop("quantity = 0"), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int empty() {
        return jdbc.update(StockSql.empty());
    }

    @FencedWrite("inventory")
    int reset(String sku, FencingToken token) {
        return jdbc.update(StockSql.reset(), token.epoch(), sku, token.epoch());
    }

    int resetAtNight(String sku, long epoch) {
        return jdbc.update(StockSql.reset(), epoch, sku, epoch);
    }

    @FencedWrite("inventory")
    String applied(StockSql.Wrapper wrapper) {
        return StockSql.applied(wrapper);
    }

    @FencedWrite("inventory")
    int run(StockSql.Runner runner) {
        return StockSql.run(runner);
    }
}
