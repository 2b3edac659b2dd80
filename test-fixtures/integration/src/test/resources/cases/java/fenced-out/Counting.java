package cases.fencedout;

import dev.fencing.runtime.BoundStatement;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.WriteOutcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The count is asked, and not whether it is zero. */
class Counting {

    private static final Logger LOG = LoggerFactory.getLogger(Counting.class);

    private final StockWriter stock;

    Counting(StockWriter stock) {
        this.stock = stock;
    }

    void atMostOne(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        int rows = stock.clear(sku, token);
        if (rows > 1) {
            throw new IllegalStateException("more than one " + sku);
        }
    }

    void notNegative(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        if (stock.clear(sku, token) < 0) {
            throw new IllegalStateException("not cleared: " + sku);
        }
    }

    boolean always(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        return stock.clear(sku, token) != -1;
    }

    void exactlyTwo(String sku, FencingToken token) {
        // expect: none
        if (stock.clear(sku, token) != 2) {
            throw new IllegalStateException("not both: " + sku);
        }
    }

    boolean one(String sku, FencingToken token) {
        // expect: none
        int rows = stock.clear(sku, token);
        if (rows > 1) {
            throw new IllegalStateException("more than one " + sku);
        }
        return rows == 1;
    }

    void outcomes(Connection connection, List<BoundStatement> all) throws SQLException {
        for (BoundStatement each : all) {
            // expect: FencedOutSwallowed
            WriteOutcome outcome = each.execute(connection);
            if (outcome instanceof WriteOutcome.FencedOut) {
                continue;
            }

            LOG.info("written: {}", outcome);
        }
    }

    void switched(Connection connection, BoundStatement clear, String sku, FencingToken token) throws SQLException {
        // expect: FencedOutSwallowed
        switch (clear.execute(connection).isApplied() ? 1 : 0) {
            case 1 -> LOG.info("cleared: {}", sku);
            default -> LOG.warn("superseded: {}", sku);
        }

        stock.reserve(sku, token);
    }
}
