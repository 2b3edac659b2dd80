package ledger;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class Helpers {
    JdbcTemplate pooled;

    private JdbcTemplate jdbc(FencedTransaction tx) {
        return new JdbcTemplate(new SingleConnectionDataSource(tx.connection(), true));
    }

    private JdbcTemplate either(FencedTransaction tx) {
        if (pooled != null) return pooled;
        return jdbc(tx);
    }

    // expect: none
    @FencedWrite("ledger")
    void save(FencedTransaction tx, int total) {
        jdbc(tx).update("UPDATE ledger SET total = ?", total);
    }

    // expect: UnfencedWrite
    @FencedWrite("ledger")
    void maybePooled(FencedTransaction tx) {
        either(tx).update("UPDATE ledger SET total = 0");
    }

    int find(FencedTransaction tx) {
        return jdbc(tx).queryForObject("SELECT total FROM ledger", Integer.class);
    }

    // expect: UnlockedRead
    void increment(FencedTransaction tx) {
        save(tx, find(tx) + 1);
    }
}
