package cases.fencedout;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.springframework.jdbc.core.JdbcTemplate;

/** Counts that people read and the code does not. */
class Told {

    private static final Logger LOG = Logger.getLogger(Told.class.getName());

    private final StockWriter stock;
    private final JdbcTemplate jdbc;

    Told(StockWriter stock, JdbcTemplate jdbc) {
        this.stock = stock;
        this.jdbc = jdbc;
    }

    void printed(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = stock.clear(sku, token);
        System.out.println("cleared " + rows + " rows");
    }

    void logged(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = stock.clear(sku, token);
        LOG.info("cleared " + rows);
    }

    void loggedWithParameters(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        boolean released = stock.release(sku, token);
        LOG.log(Level.FINE, "released {0}: {1}", new Object[] {sku, released});
    }

    void loggedAtOnce(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        LOG.info("cleared " + stock.clear(sku, token));
    }

    void loggedLater(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = stock.clear(sku, token);
        LOG.info(() -> "cleared " + rows);
    }

    void throughAMessage(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = stock.clear(sku, token);
        String message = "cleared " + rows + " of " + sku;
        LOG.info(message);
    }

    @FencedWrite("inventory")
    void own(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = jdbc.update(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
        System.out.printf("%d rows%n", rows);
    }

    @FencedWrite("inventory")
    void ownAtOnce(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        System.out.println(jdbc.update(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch()));
    }

    void summedUp(List<String> skus, FencingToken token) {
        int total = 0;
        for (String sku : skus) {
            // expect: FencedResultIgnored
            total += stock.clear(sku, token);
        }
        LOG.info("cleared " + total);
    }

    int summedUpAndGiven(List<String> skus, FencingToken token) {
        int total = 0;
        for (String sku : skus) {
            total += stock.clear(sku, token);
        }
        LOG.info("cleared " + total);
        return total;
    }

    int loggedAndGiven(String sku, FencingToken token) {
        int rows = stock.clear(sku, token);
        LOG.info("cleared " + rows);
        return rows;
    }

    void loggedAndLookedAt(String sku, FencingToken token) {
        int rows = stock.clear(sku, token);
        LOG.info("cleared " + rows);
        if (rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void lookedAtWhileLogging(String sku, FencingToken token) {
        if (stock.clear(sku, token) == 0) {
            LOG.warning("superseded: " + sku);
            return;
        }
        LOG.info("cleared");
    }

    void saidInTheException(String sku, FencingToken token) {
        int rows = stock.clear(sku, token);
        LOG.info("cleared " + rows);
        requireOne(rows);
    }

    private static void requireOne(int rows) {
        if (rows != 1) {
            throw new IllegalStateException("rows: " + rows);
        }
    }
}
