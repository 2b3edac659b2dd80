package ledger;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.sql.*;
import org.springframework.jdbc.core.JdbcTemplate;

@NonJobWriter(tables = {"inventory", "ledger"}, reason = "edits in the admin UI")
class Admin {
    JdbcTemplate jdbc;

    void edit(String sku) {
        jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku);
        jdbc.update("INSERT INTO inventory (sku) VALUES (?) ON CONFLICT (sku) DO UPDATE SET quantity = 0", sku);
        jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES (?, 0)", sku);
        jdbc.update("DELETE FROM inventory WHERE sku = ?", sku);
        jdbc.update("UPDATE ledger SET total = 0");
    }

    Integer count() {
        return jdbc.queryForObject("SELECT count(*) FROM inventory", Integer.class);
    }

    void rejected(String column) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = writer_epoch + 1");

        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET writer_seq = 0");

        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = 0, " + column + " = 0");

        // expect: UnfencedWrite
        jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES ('a', 9)");

        // expect: UnfencedWrite
        jdbc.update("INSERT INTO inventory VALUES ('a', 9)");

        // expect: UnfencedWrite
        jdbc.update("INSERT INTO inventory (sku) VALUES ('a') ON CONFLICT (sku) DO UPDATE SET writer_epoch = 0");

        // expect: UnfencedWrite
        jdbc.update("REPLACE INTO inventory (sku) VALUES ('a')");

        // expect: UnfencedWrite
        jdbc.update("TRUNCATE TABLE ledger");

        // expect: UnfencedWrite
        jdbc.update("UPDATE prices SET cents = 0");
    }

    @FencedWrite("inventory")
    int job(@FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return jdbc.update("UPDATE inventory SET quantity = 0");
    }
}
