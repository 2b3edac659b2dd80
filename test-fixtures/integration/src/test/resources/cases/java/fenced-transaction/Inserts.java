package ledger;

import java.sql.SQLException;
import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.sql.*;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;

class Inserts {
    private static final String INSERT = "INSERT INTO inventory (sku, writer_epoch) VALUES ('a', ?)";
    private static final String CHECKED = "INSERT INTO inventory (sku, writer_epoch) SELECT 'a', ?"
            + " WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)";

    private static final FencedStatement UPSERT = FencedStatement.upsert(
            "INSERT INTO inventory (sku, writer_epoch) VALUES ('a', :epoch) ON CONFLICT (sku) DO UPDATE"
                    + " SET writer_epoch = :epoch WHERE inventory.writer_epoch < :epoch",
            FencedRows.of("inventory").where("sku = 'a'"));

    JdbcTemplate jdbc;

    @FencedWrite("inventory")
    void upsert(FencedTransaction tx) throws SQLException {
        UPSERT.bind(tx.token()).execute(tx.connection()).orThrow();
    }

    @FencedWrite("inventory")
    void insert(long job, @FencingEpoch long epoch) {
        jdbc.update(CHECKED, epoch, job, epoch);

        // expect: UnfencedInsert
        jdbc.update(CHECKED, epoch, epoch, job);

        // expect: UnfencedInsert
        jdbc.update(INSERT, epoch);

        // expect: UnfencedInsert, FencedResultIgnored
        jdbc.update(INSERT + " ON CONFLICT (sku) DO UPDATE SET writer_epoch = EXCLUDED.writer_epoch"
                + " WHERE inventory.writer_epoch < EXCLUDED.writer_epoch", epoch);
    }

    @FencedWrite("inventory")
    void inTransaction(FencedTransaction tx) throws SQLException {
        PreparedStatement insert = tx.connection().prepareStatement(INSERT);
        insert.setLong(1, tx.token().epoch());
        insert.executeUpdate();

        // expect: MissingEpochPredicate
        tx.connection().prepareStatement("UPDATE inventory SET quantity = 0").executeUpdate();
    }
}
