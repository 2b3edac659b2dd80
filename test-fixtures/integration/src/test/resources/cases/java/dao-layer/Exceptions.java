package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.IncorrectUpdateSemanticsDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.JdbcUpdateAffectedIncorrectNumberOfRowsException;

class Exceptions {

    private final JdbcTemplate jdbc;

    Exceptions(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    void zero(String sku, FencingToken token) {
        String sql = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
        int rows = jdbc.update(sql, token.epoch(), sku, token.epoch());
        if (rows != 1) {
            throw new JdbcUpdateAffectedIncorrectNumberOfRowsException(sql, 1, rows);
        }
    }

    void refuse() {
        throw new IncorrectUpdateSemanticsDataAccessException("UPDATE inventory SET quantity = 0 changed no row");
    }

    IllegalStateException translate(DataAccessException e) {
        String message = "DELETE FROM inventory WHERE sku = ? failed: " + e.getMessage();
        return new IllegalStateException(message, e);
    }
}
