package cases.daotexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Constants of another class that only fenced methods use. */
class Enclosed {

    static final class Statements {
        static final Statement ZERO = new Statement(
                "zero", "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?");
        static final Statement DROP = Statement.named("drop")
                .text("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?");
        // expect: UnfencedWrite
        static final Statement CLEAR = new Statement("clear", "DELETE FROM inventory");

        private Statements() {}
    }

    private final JdbcTemplate jdbc;

    Enclosed(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(Statements.ZERO.text(), token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        // expect: UnverifiableSql
        return jdbc.update(Statements.DROP.text(), sku, token.epoch());
    }

    int clear() {
        return jdbc.update(Statements.CLEAR.text());
    }
}
