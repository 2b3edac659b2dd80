import dev.fencing.annotations.*;
import org.springframework.jdbc.core.*;

class Stock {
    JdbcTemplate jdbc;

    // expect: UnfencedInsert, UnverifiableEpoch
    @FencedWrite("inventory")
    int bindsElsewhere(PreparedStatementSetter values, @FencingEpoch long epoch) {
        return jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES (?, ?) ON CONFLICT (sku) DO UPDATE SET writer_epoch = EXCLUDED.writer_epoch WHERE inventory.writer_epoch < EXCLUDED.writer_epoch", values);
    }

    // expect: UnfencedInsert
    @FencedWrite("inventory")
    int bindsHere(String sku, @FencingEpoch long epoch) {
        return jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES (?, ?) ON CONFLICT (sku) DO UPDATE SET writer_epoch = EXCLUDED.writer_epoch WHERE inventory.writer_epoch < EXCLUDED.writer_epoch", sku, epoch);
    }
}
