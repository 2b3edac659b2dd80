package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

class Records {

    /** A statement with its values. */
    record Query(String sql, List<Object> values) {
        static Query of(String sql, Object... values) {
            return new Query(sql, List.of(values));
        }
    }

    private final JdbcTemplate jdbc;

    Records(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        Query query = Query.of(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
        return run(query);
    }

    int clear() {
        // expect: UnfencedWrite
        return run(Query.of("DELETE FROM inventory WHERE quantity = ?", 0));
    }

    int answered() {
        return run(Query.of("DELETE FROM request WHERE answered = ?", true));
    }

    private int run(Query query) {
        // expect: UnverifiableSql
        return jdbc.update(query.sql(), query.values().toArray());
    }
}
