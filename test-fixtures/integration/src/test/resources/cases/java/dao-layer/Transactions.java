package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

class Transactions {

    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;

    Transactions(JdbcTemplate jdbc, TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return jdbc.update(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
    }

    void dropped(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        transactions.execute(status -> zero(sku, token));
    }

    void droppedWithoutResult(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        transactions.executeWithoutResult(status -> zero(sku, token));
    }

    int given(String sku, FencingToken token) {
        return Objects.requireNonNull(transactions.execute(status -> zero(sku, token)));
    }

    void rolledBack(String sku, FencingToken token) {
        transactions.executeWithoutResult(status -> {
            if (zero(sku, token) == 0) {
                status.setRollbackOnly();
            }
        });
    }

    void kept(String sku, FencingToken token) {
        Integer rows = transactions.execute(status -> zero(sku, token));
        if (rows == null || rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }
}
