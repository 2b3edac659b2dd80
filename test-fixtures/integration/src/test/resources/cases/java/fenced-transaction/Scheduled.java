package ledger;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.sql.*;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

class Scheduled {
    private static final FencedRows ITEM = FencedRows.of("inventory").where("sku = :sku");
    private static final FencedRead QUANTITY = FencedRead.locking("quantity", ITEM);
    private static final FencedStatement SET = FencedStatement.update(
            "UPDATE inventory SET quantity = :n, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch", ITEM);

    DataSource pool;
    NamedLeases leases;
    Ledger ledger;

    @FencedWrite("inventory")
    void increment(Connection connection, String sku, Execution execution) throws SQLException {
        int quantity = QUANTITY.bind(execution).set("sku", sku).one(connection, row -> row.getInt(1)).orElseThrow();
        SET.bind(execution).set("sku", sku).set("n", quantity + 1).execute(connection).orThrow();
    }

    @FencedWrite("ledger")
    void nightly(List<String> names) throws Exception {
        for (String name : names) {
            try {
                leases.runIfFree(name, "worker", Duration.ofSeconds(30), execution -> execution.runInTransaction(pool, tx -> {
                    ledger.add(tx);
                    increment(tx.connection(), name, execution);
                    tx.connection().prepareStatement("DELETE FROM ledger WHERE total = 0").executeUpdate();
                    tx.completeOnCommit();
                }));
            } catch (FencedOutException lost) {
                System.err.println("Lost the lease " + name);
            }
        }
    }

    @FencedWrite("ledger")
    void serializable(Execution execution) throws SQLException {
        execution.runInTransaction(pool, Connection.TRANSACTION_SERIALIZABLE, tx -> {
            ledger.add(tx);
            tx.connection().prepareStatement("DELETE FROM ledger WHERE total = 0").executeUpdate();
        });
        execution.inTransaction(pool, Connection.TRANSACTION_REPEATABLE_READ, tx -> {
            // expect: UnfencedWrite
            return pool.getConnection().prepareStatement("DELETE FROM ledger").executeUpdate();
        });
    }

    @NonJobWriter(tables = "ledger", reason = "the reset button")
    int reset(String sql) throws SQLException {
        // expect: UnverifiableSql
        NonJobWrite.inTransaction(pool, connection -> connection.prepareStatement(sql).executeUpdate());

        return NonJobWrite.inTransaction(pool, connection -> connection.prepareStatement("DELETE FROM ledger").executeUpdate());
    }
}
