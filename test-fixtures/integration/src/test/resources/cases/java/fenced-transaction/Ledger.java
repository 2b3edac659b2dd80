package ledger;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.sql.*;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Update;
import org.jooq.impl.DSL;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

@FencedTable(value = "ledger", fence = Fence.TRANSACTION)
class Ledger {
    private static final String ADD = "UPDATE ledger SET total = total + 1";

    DataSource pool;
    LeaseKeeper keeper;
    JdbcTemplate jdbc;
    Connection kept;

    @FencedWrite("ledger")
    int add(FencedTransaction tx) throws SQLException {
        try (PreparedStatement add = tx.connection().prepareStatement(ADD)) {
            return add.executeUpdate();
        }
    }

    void handle(Execution execution) throws SQLException {
        execution.runInTransaction(pool, tx -> {
            add(tx);
        });
        execution.runInTransaction(pool, this::add);
    }

    @FencedWrite("ledger")
    void inLambda(Claim claim) throws Exception {
        keeper.run(claim, execution -> execution.inTransaction(pool, tx -> {
            var connection = tx.connection();
            try (Statement statement = connection.createStatement()) {
                statement.executeUpdate("DELETE FROM ledger");
                statement.executeUpdate(insert());
            }
            clear(connection);
            run(connection, "UPDATE ledger SET total = 1");
            return null;
        }));
    }

    private static String insert() {
        return "INSERT INTO ledger (total) VALUES (0)";
    }

    private void clear(Connection connection) throws SQLException {
        connection.prepareStatement("UPDATE ledger SET total = 0").executeUpdate();
    }

    private void run(Connection connection, String sql) throws SQLException {
        connection.prepareStatement(sql).executeUpdate();
    }

    @FencedWrite("ledger")
    void libraries(FencedTransaction tx) {
        new JdbcTemplate(new SingleConnectionDataSource(tx.connection(), true)).update(ADD);
        DSL.using(tx.connection()).deleteFrom(DSL.table("ledger")).execute();

        // expect: UnfencedWrite
        jdbc.update(ADD);
    }

    void notAnnotated(FencedTransaction tx) throws SQLException {
        // expect: UnfencedWrite
        tx.connection().prepareStatement(ADD).executeUpdate();
    }

    @FencedWrite("ledger")
    void otherConnections(FencedTransaction tx, Connection given, boolean flag) throws SQLException {
        try (Connection connection = tx.connection()) {
            connection.prepareStatement(ADD).executeUpdate();
        }

        // expect: UnfencedWrite
        try (Connection connection = pool.getConnection()) {
            connection.prepareStatement(ADD).executeUpdate();
        }

        // expect: UnfencedWrite
        (flag ? tx.connection() : given).prepareStatement(ADD).executeUpdate();

        // expect: UnfencedWrite
        Connection changing = tx.connection();
        for (int i = 0; i < 2; i++) {
            changing.prepareStatement(ADD).executeUpdate();
            changing = given;
        }

        // expect: UnfencedWrite
        kept = tx.connection();
        kept.prepareStatement(ADD).executeUpdate();

        shared(tx.connection());
        shared(given);
    }

    private void shared(Connection connection) throws SQLException {
        // expect: UnfencedWrite
        connection.prepareStatement(ADD).executeUpdate();
    }

    @FencedWrite("ledger")
    void helperIgnoresTheHandle(FencedTransaction tx) {
        // expect: UnfencedWrite
        onThePool(tx, "UPDATE ledger SET total = 2");
    }

    private void onThePool(FencedTransaction tx, String sql) {
        jdbc.update(sql);
    }

    record Lookalike(Connection connection) {}

    @FencedWrite("ledger")
    void lookalike(Lookalike tx) throws SQLException {
        // expect: UnfencedWrite
        tx.connection().prepareStatement(ADD).executeUpdate();
    }

    @FencedWrite("ledger")
    void commits(FencedTransaction tx, Connection other) throws SQLException {
        Connection connection = tx.connection();
        other.commit();

        // expect: UnfencedWrite
        connection.commit();

        // expect: UnfencedWrite
        connection.unwrap(Connection.class).setAutoCommit(true);

        // expect: UnfencedWrite
        connection.createStatement().execute("COMMIT");

        // expect: UnfencedWrite
        connection.createStatement().execute("TRUNCATE TABLE ledger");
    }

    @FencedWrite("ledger")
    int checksItself(long job, @FencingEpoch long epoch) {
        String checked = ADD + " WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)";
        return jdbc.update(checked, job, epoch);
    }

    @FencedWrite("ledger")
    int checksBadly(long job, @FencingEpoch long epoch) {
        // expect: FencedResultIgnored
        jdbc.update(ADD + " WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)", job, epoch);

        // expect: EpochNotFromClaim
        return jdbc.update(ADD + " WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND lease_epoch = ? FOR SHARE)", epoch, job);
    }

    interface Mapper {
        @FencedWrite("ledger")
        @Update("DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs WHERE id = #{job} AND lease_epoch = #{epoch} FOR SHARE)")
        int locked(@Param("job") long job, @Param("epoch") @FencingEpoch long epoch);

        // expect: UnfencedWrite
        @FencedWrite("ledger")
        @Update("DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs WHERE id = #{job} AND lease_epoch = #{epoch})")
        int unlocked(@Param("job") long job, @Param("epoch") @FencingEpoch long epoch);
    }
}
