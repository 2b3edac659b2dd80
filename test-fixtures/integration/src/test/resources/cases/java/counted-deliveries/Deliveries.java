package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ClaimTable(value = "delivery", keyColumns = "id", epochColumn = "epoch", statusColumn = "-", leaseColumn = "-")
class Deliveries {
    JdbcTemplate jdbc;

    @ClaimStatement
    long raises(String id) {
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = delivery.epoch + 1 RETURNING epoch", Long.class, id);
    }

    @ClaimStatement
    long keeps(String id) {
        // expect: UnfencedClaim
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = delivery.epoch RETURNING epoch", Long.class, id);
    }

    @ClaimStatement
    long restarts(String id) {
        // expect: UnfencedClaim
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = EXCLUDED.epoch RETURNING epoch", Long.class, id);
    }

    long unmarked(String id) {
        // expect: UnfencedClaim
        return jdbc.queryForObject("INSERT INTO delivery (id, epoch) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET epoch = delivery.epoch + 1 RETURNING epoch", Long.class, id);
    }

    @ClaimStatement
    long readsAgain(String id) {
        if (jdbc.update("UPDATE delivery SET epoch = epoch + 1 WHERE id = ?", id) == 0) throw new IllegalStateException();

        // expect: UnfencedClaim
        return jdbc.queryForObject("SELECT epoch FROM delivery WHERE id = ?", Long.class, id);
    }

    int forgets(String id, @FencingEpoch long epoch) {
        // expect: EpochReset
        return jdbc.update("DELETE FROM delivery WHERE id = ? AND epoch = ?", id, epoch);
    }
}
