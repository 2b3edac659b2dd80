package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.springframework.jdbc.core.JdbcTemplate;

class Logging {

    private static final Logger LOG = Logger.getLogger(Logging.class.getName());
    private static final String ZERO =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private final JdbcTemplate jdbc;

    Logging(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        LOG.fine("running " + ZERO);
        long begin = System.nanoTime();
        int rows = jdbc.update(ZERO, token.epoch(), sku, token.epoch());
        LOG.log(Level.FINE, "{0} rows in {1} ns", new Object[] {rows, System.nanoTime() - begin});
        return rows;
    }

    @FencedWrite("inventory")
    void zeroQuietly(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = jdbc.update(ZERO, token.epoch(), sku, token.epoch());

        if (LOG.isLoggable(Level.FINE)) {
            LOG.fine(String.format("%s: %d rows", sku, rows));
        }
    }

    void explain() {
        LOG.info("DELETE FROM inventory is not run here");
        String sql = "DELETE FROM inventory";
        LOG.info(sql);
    }
}
