package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.support.JdbcDaoSupport;

class Inherited extends JdbcDaoSupport {

    protected static final String TABLE = "inventory";

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return getJdbcTemplate().update(
                "UPDATE " + TABLE + " SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
    }

    void drop(String sku) {
        // expect: UnfencedWrite
        getJdbcTemplate().update("DELETE FROM " + TABLE + " WHERE sku = ?", sku);
    }

    static class Archive extends Inherited {
        void clear() {
            getJdbcTemplate().update("DELETE FROM " + TABLE + "_archive");
        }

        void move() {
            JdbcTemplate jdbc = getJdbcTemplate();
            jdbc.update("INSERT INTO " + TABLE + "_archive SELECT * FROM " + TABLE);
            // expect: UnfencedWrite
            jdbc.update("DELETE FROM " + TABLE);
        }
    }
}
