package shop;

import dev.fencing.runtime.*;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

public class Restocking {
    void restock(Execution execution, Arbiter arbiter, DataSource pool, long nextId) throws SQLException {
        EffectLog effects = EffectLog.of(arbiter, "fencing_effect");
        execution.runInTransaction(pool, tx -> effects.once(tx.connection(), execution, "restock", () -> {
            try (var insert = tx.connection().prepareStatement("INSERT INTO movement VALUES (?, 'tea', 100)")) {
                insert.setLong(1, nextId);
                insert.executeUpdate();
            }
            arbiter.enqueue(tx.connection(), JobId.of(nextId), Duration.ZERO);
        }));
    }
}
