package ledger

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.annotations.NonJobWriter
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.queryForObject

@NonJobWriter(tables = ["inventory", "ledger"], reason = "edits in the admin UI")
class Admin(private val jdbc: JdbcTemplate) {

    fun edit(sku: String) {
        jdbc.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku)
        jdbc.update("INSERT INTO inventory (sku) VALUES (?) ON CONFLICT (sku) DO UPDATE SET quantity = 0", sku)
        jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES (?, 0)", sku)
        jdbc.update("DELETE FROM inventory WHERE sku = ?", sku)
        jdbc.update("UPDATE ledger SET total = 0")
    }

    fun count() = jdbc.queryForObject<Int>("SELECT count(*) FROM inventory")

    fun rejected(column: String) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = writer_epoch + 1")

        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET writer_seq = 0")

        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = 0, $column = 0")

        // expect: UnfencedWrite
        jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES ('a', 9)")

        // expect: UnfencedWrite
        jdbc.update("INSERT INTO inventory VALUES ('a', 9)")

        // expect: UnfencedWrite
        jdbc.update("INSERT INTO inventory (sku) VALUES ('a') ON CONFLICT (sku) DO UPDATE SET writer_epoch = 0")

        // expect: UnfencedWrite
        jdbc.update("REPLACE INTO inventory (sku) VALUES ('a')")

        // expect: UnfencedWrite
        jdbc.update("TRUNCATE TABLE ledger")

        // expect: UnfencedWrite
        jdbc.update("UPDATE prices SET cents = 0")
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    fun job(@FencingEpoch epoch: Long) = jdbc.update("UPDATE inventory SET quantity = 0")
}
