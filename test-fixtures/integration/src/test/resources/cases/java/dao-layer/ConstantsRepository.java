package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

class ConstantsRepository {

    private final NamedParameterJdbcTemplate jdbc;

    ConstantsRepository(NamedParameterJdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(StockSql.ZERO, Map.of("sku", sku, "epoch", token.epoch()));
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        MapSqlParameterSource values = new MapSqlParameterSource("sku", sku).addValue("epoch", token.epoch());
        return jdbc.update(StockSql.DROP, values);
    }

    int purge() {
        // expect: UnfencedWrite
        return jdbc.update(StockSql.PURGE, Map.of());
    }

    void audit(String sku, String what) {
        jdbc.update(StockSql.AUDIT, Map.of("sku", sku, "what", what));
    }

    List<Map<String, Object>> all() {
        return jdbc.queryForList(StockSql.SELECT + " ORDER BY sku", Map.of());
    }
}
