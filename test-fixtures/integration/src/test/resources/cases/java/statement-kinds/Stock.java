import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Stock {
    private JdbcTemplate jdbc;

    // expect: UnlockedRead
    @FencedWrite("inventory")
    int columnNamedShare(long id, @FencingEpoch long epoch) {
        int old = jdbc.queryForObject("SELECT share FROM inventory WHERE id = ?", Integer.class, id);
        return jdbc.update("UPDATE inventory SET share = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?",
                old + 1, epoch, id, epoch);
    }

    // expect: UnlockedRead
    @FencedWrite("inventory")
    int updateAfterWith(long id, @FencingEpoch long epoch) {
        int old = jdbc.queryForObject("SELECT quantity FROM inventory WHERE id = ?", Integer.class, id);
        return jdbc.update("WITH o AS (SELECT item FROM orders) UPDATE inventory SET quantity = ?, writer_epoch = ?"
                + " WHERE id IN (SELECT item FROM o) AND writer_epoch < ?", old - 1, epoch, epoch);
    }

    // expect: UnlockedRead
    @FencedWrite("inventory")
    int storedAfterSubquery(long id, @FencingEpoch long epoch) {
        int old = jdbc.queryForObject("SELECT quantity FROM inventory WHERE id = ?", Integer.class, id);
        return jdbc.update("UPDATE inventory SET price = (SELECT price FROM offers WHERE item = ?), quantity = ?,"
                + " writer_epoch = ? WHERE id = ? AND writer_epoch < ?", id, old - 1, epoch, id, epoch);
    }

    // queryForObject throws if the write is rejected, because no row is returned.
    // expect: none
    @FencedWrite("inventory")
    void oneRowAfterComment(long id, @FencingEpoch long epoch) {
        jdbc.queryForObject("/* stock */ UPDATE inventory SET writer_epoch = ? WHERE id = ? AND writer_epoch < ?"
                + " RETURNING id", Long.class, epoch, id, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    void oneRowAfterWith(@FencingEpoch long epoch) {
        jdbc.queryForObject("WITH o AS (SELECT min(item) AS item FROM orders) UPDATE inventory SET writer_epoch = ?"
                + " WHERE id IN (SELECT item FROM o) AND writer_epoch < ? RETURNING id", Long.class, epoch, epoch);
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    void countOfWrittenRows(long id, @FencingEpoch long epoch) {
        jdbc.queryForObject("WITH u AS (UPDATE inventory SET writer_epoch = ? WHERE id = ? AND writer_epoch < ?"
                + " RETURNING id) SELECT count(*) FROM u", Long.class, epoch, id, epoch);
    }
}
