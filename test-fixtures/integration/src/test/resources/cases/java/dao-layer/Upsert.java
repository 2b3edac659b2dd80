package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.simple.JdbcClient;

class Upsert {

    private static final String COLUMNS = "(sku, quantity, writer_epoch)";
    private static final String UPSERT = "INSERT INTO inventory " + COLUMNS + """
             VALUES (:sku, :quantity, :epoch)
            ON CONFLICT (sku) DO UPDATE
               SET quantity = EXCLUDED.quantity, writer_epoch = EXCLUDED.writer_epoch
             WHERE inventory.writer_epoch < EXCLUDED.writer_epoch
            """;

    private final JdbcClient client;

    Upsert(JdbcClient client) {
        this.client = client;
    }

    @FencedWrite("inventory")
    int put(String sku, int quantity, FencingToken token) {
        // expect: UnfencedInsert
        return client.sql(UPSERT)
                .param("sku", sku)
                .param("quantity", quantity)
                .param("epoch", token.epoch())
                .update();
    }

    @FencedWrite("inventory")
    void putAndForget(String sku, int quantity, FencingToken token) {
        // expect: FencedResultIgnored, UnfencedInsert
        client.sql(UPSERT).param("sku", sku).param("quantity", quantity).param("epoch", token.epoch()).update();
    }

    @FencedWrite("inventory")
    void create(String sku, FencingToken token) {
        // expect: UnfencedInsert
        client.sql("INSERT INTO inventory " + COLUMNS + " VALUES (?, 0, ?)").params(sku, token.epoch()).update();
    }
}
