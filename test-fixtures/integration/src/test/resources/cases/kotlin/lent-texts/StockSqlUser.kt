package cases.lenttexts

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.JdbcTemplate

class StockSqlUser(private val jdbc: JdbcTemplate) {

    @FencedWrite("inventory")
    fun zero(sku: String, token: FencingToken) = jdbc.update(StockSql.zero(), token.epoch(), sku, token.epoch())

    @FencedWrite("inventory")
    fun drop(sku: String, token: FencingToken) = jdbc.update(StockSql.drop("quantity = 0"), sku, token.epoch())

    @FencedWrite("inventory")
    fun empty() = jdbc.update(StockSql.empty())

    @FencedWrite("inventory")
    fun reset(sku: String, token: FencingToken) = jdbc.update(StockSql.reset(), token.epoch(), sku, token.epoch())

    fun resetAtNight(sku: String, epoch: Long) = jdbc.update(StockSql.reset(), epoch, sku, epoch)

    @FencedWrite("inventory")
    fun applied(wrapper: StockSql.Wrapper) = StockSql.applied(wrapper)

    @FencedWrite("inventory")
    fun run(runner: StockSql.Runner) = StockSql.run(runner)
}
