package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencedRead;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.FencedStatement;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

class Reads {

    private static final FencedRows ROW =
            FencedRows.of("stock").sharedCounter("job_epoch").where("id = :id");

    private static final FencedRead LOCKED = FencedRead.locking("quantity", ROW);

    private static final FencedStatement STORE =
            FencedStatement.update(
                    "UPDATE stock SET quantity = :quantity, writer_epoch = :epoch WHERE id = :id AND writer_epoch < :epoch",
                    ROW);

    private StockDao dao;
    private JdbcTemplate jdbc;
    private NamedParameterJdbcTemplate named;
    private StockMapper mapper;
    private Levels levels;
    private TransactionTemplate tx;

    interface StockMapper {
        @Select("SELECT quantity FROM stock WHERE id = #{id}")
        int quantity(long id);

        @FencedWrite("stock")
        @Update(
                "UPDATE stock SET quantity = #{quantity}, writer_epoch = #{epoch} WHERE id = #{id} AND writer_epoch < #{epoch}")
        int store(long id, int quantity, @FencingEpoch long epoch);
    }

    interface Levels {
        int level(long id);

        int level(long id, int quantity, @FencingEpoch long epoch);
    }

    class JdbcLevels implements Levels {
        @Override
        public int level(long id) {
            return dao.quantity(id);
        }

        @Override
        public int level(long id, int quantity, @FencingEpoch long epoch) {
            return dao.store(id, quantity, epoch);
        }
    }

    // expect: UnlockedRead
    @FencedWrite("stock")
    void statement(Connection c, long id, FencingToken token) throws SQLException {
        int quantity = dao.quantity(id);
        STORE.bind(token).set("id", id).set("quantity", quantity + 1).execute(c).orThrow();
    }

    // expect: UnlockedRead
    @FencedWrite("stock")
    void statementInSteps(Connection c, long id, FencingToken token) throws SQLException {
        var bound = STORE.bind(token).set("id", id);
        bound.set("quantity", dao.quantity(id) + 1);
        bound.execute(c).orThrow();
    }

    // expect: UnlockedRead
    @FencedWrite("stock")
    Object statementBatch(Connection c, FencingToken token) throws SQLException {
        var batch = STORE.batch(token);
        for (var item : dao.all()) {
            batch.add(Map.of("id", item.id(), "quantity", item.quantity() + 1));
        }
        return batch.execute(c);
    }

    // expect: none
    @FencedWrite("stock")
    void statementAfterLock(Connection c, long id, FencingToken token) throws SQLException {
        LOCKED.bind(token).set("id", id).one(c, row -> row.getInt(1));
        STORE.bind(token).set("id", id).set("quantity", dao.quantity(id) + 1).execute(c).orThrow();
    }

    // expect: none
    @FencedWrite("stock")
    void statementWithKeyOnly(Connection c, FencingToken token) throws SQLException {
        for (var item : dao.all()) {
            STORE.bind(token).set("id", item.id()).set("quantity", 0).execute(c).orThrow();
        }
    }

    // expect: UnlockedRead
    int layered(long id, @FencingEpoch long epoch) {
        return dao.store(id, dao.quantity(id) - 1, epoch);
    }

    // expect: none
    int locked(long id, @FencingEpoch long epoch) {
        return dao.store(id, dao.lock(id) - 1, epoch);
    }

    // expect: UnlockedRead
    int throughRecord(long id, @FencingEpoch long epoch) {
        var item = dao.find(id).orElseThrow();
        return dao.store(new StockDao.Item(id, item.quantity() - 1), epoch);
    }

    // expect: UnlockedRead
    int throughOptional(long id, @FencingEpoch long epoch) {
        return dao.find(id).map(item -> dao.store(id, item.quantity() - 1, epoch)).orElse(0);
    }

    // expect: UnlockedRead
    int throughInterface(long id, @FencingEpoch long epoch) {
        return levels.level(id, levels.level(id) - 1, epoch);
    }

    // expect: UnlockedRead
    int throughMapper(long id, @FencingEpoch long epoch) {
        return mapper.store(id, mapper.quantity(id) - 1, epoch);
    }

    // expect: none
    int mapperKeyOnly(long id, @FencingEpoch long epoch) {
        return mapper.store(mapper.quantity(id), 0, epoch);
    }

    // expect: UnlockedRead
    Integer inTransaction(long id, @FencingEpoch long epoch) {
        return tx.execute(
                status -> {
                    int quantity = dao.quantity(id);
                    return dao.store(id, quantity - 1, epoch);
                });
    }

    // expect: UnlockedRead
    @FencedWrite("stock")
    int plainJdbc(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        int quantity;
        try (var s = c.prepareStatement("SELECT quantity FROM stock WHERE id = ?")) {
            s.setLong(1, id);
            try (ResultSet rows = s.executeQuery()) {
                rows.next();
                quantity = rows.getInt(1);
            }
        }
        try (var s =
                c.prepareStatement(
                        "UPDATE stock SET quantity = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?")) {
            s.setInt(1, quantity - 1);
            s.setLong(2, epoch);
            s.setLong(3, id);
            s.setLong(4, epoch);
            return s.executeUpdate();
        }
    }

    // expect: none
    int onlyTested(long id, @FencingEpoch long epoch) {
        return dao.quantity(id) < 0 ? dao.store(id, 0, epoch) : 0;
    }
}
