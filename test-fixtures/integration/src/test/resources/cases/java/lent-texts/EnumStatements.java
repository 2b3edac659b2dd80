package cases.lenttexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Statements that an enum keeps, run by the methods that may write. */
class EnumStatements {

    enum Sql {
        ZERO("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"),
        DROP("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?");

        final String text;

        Sql(String text) {
            this.text = text;
        }
    }

    private enum Own {
        ZERO("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"),
        // expect: MissingEpochPredicate
        BARE("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ?");

        private final String text;

        Own(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    enum Unfenced {
        // expect: UnfencedWrite
        CLEAR("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?");

        final String text;

        Unfenced(String text) {
            this.text = text;
        }
    }

    private final JdbcTemplate jdbc;

    EnumStatements(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(Sql.ZERO.text, token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int drop(String sku, FencingToken token) {
        return jdbc.update(Sql.DROP.text, sku, token.epoch());
    }

    @FencedWrite("inventory")
    int own(String sku, FencingToken token) {
        return jdbc.update(Own.ZERO.text(), token.epoch(), sku, token.epoch());
    }

    @FencedWrite("inventory")
    int bare(String sku, FencingToken token) {
        return jdbc.update(Own.BARE.text(), token.epoch(), sku);
    }

    int anywhere(String sku, FencingToken token) {
        return jdbc.update(Unfenced.CLEAR.text, sku, token.epoch());
    }
}
