package com.example.inventory;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stores reservations with Spring's JdbcTemplate. */
final class ReservationRepository {

    private final JdbcTemplate jdbc;

    ReservationRepository(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns whether the item was reserved; if not, a newer claim has written it. */
    @FencedWrite("inventory")
    boolean reserve(String sku, int n, FencingToken token) {
        return jdbc.update(
                        """
                        UPDATE inventory
                           SET reserved = reserved + ?, writer_epoch = ?
                         WHERE sku = ? AND writer_epoch < ?
                        """,
                        n, token.epoch(), sku, token.epoch())
                == 1;
    }

    /** Returns whether the item was released; if not, a newer claim has written it. */
    @FencedWrite("inventory")
    boolean release(String sku, int n, FencingToken token) {
        return jdbc.update(
                        "UPDATE inventory SET reserved = reserved - ? WHERE sku = ? AND writer_epoch < ?",
                        n, sku, token.epoch())
                == 1;
    }
}
