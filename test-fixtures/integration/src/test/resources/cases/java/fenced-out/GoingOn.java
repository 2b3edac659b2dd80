package cases.fencedout;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencedStatement;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.WriteOutcome;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/** A write changed no row, only people learn of it, and the execution goes on to its next deed. */
class GoingOn {

    private static final Logger LOG = LoggerFactory.getLogger(GoingOn.class);
    private static final String CLEAR =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    interface Shelf {
        void free(String sku);
    }

    private final StockWriter stock;
    private final JdbcTemplate jdbc;
    private final HttpClient http;
    private final Shelf shelf;
    private int conflicts;

    GoingOn(StockWriter stock, JdbcTemplate jdbc, HttpClient http, Shelf shelf) {
        this.stock = stock;
        this.jdbc = jdbc;
        this.http = http;
        this.shelf = shelf;
    }

    void atOnce(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) == 0) {
            LOG.warn("superseded: {}", sku);
        }

        stock.reserve(sku, token);
    }

    void kept(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        int rows = stock.clear(sku, token);
        if (rows < 1) {
            LOG.atWarn().addArgument(sku).log("superseded: {}");
        }

        stock.reserve(sku, token);
    }

    void keptAsFlag(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        boolean cleared = stock.clear(sku, token) == 1;
        if (!cleared) {
            String message = "superseded: " + sku;
            LOG.warn(message);
        }

        stock.reserve(sku, token);
    }

    void eitherWay(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.release(sku, token)) {
            LOG.info("released: {}", sku);
        } else if (LOG.isWarnEnabled()) {
            LOG.warn("superseded: {}", sku);
        }

        stock.reserve(sku, token);
    }

    void onlySuccess(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) > 0) {
            LOG.info("cleared: {}", sku);
        }

        stock.reserve(sku, token);
    }

    void otherwiseDone(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) > 0) {
            shelf.free(sku);
        } else {
            LOG.warn("superseded: {}", sku);
        }

        stock.reserve(sku, token);
    }

    void nothingSaid(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) == 0) {
            // somebody else was faster
        }

        stock.reserve(sku, token);
    }

    void counted(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) == 0) {
            conflicts++;
        }

        stock.reserve(sku, token);
    }

    void saidElsewhere(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) == 0) {
            warn(sku);
        }

        stock.reserve(sku, token);
    }

    private void warn(String sku) {
        LOG.warn("superseded: {}", sku);
    }

    @FencedWrite("inventory")
    boolean ownStatement(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        int rows = jdbc.update(CLEAR, token.epoch(), sku, token.epoch());
        if (rows == 0) {
            LOG.warn("superseded: {}", sku);
        }

        return jdbc.update(CLEAR, token.epoch(), sku + "-spare", token.epoch()) == 1;
    }

    void ofRuntime(Connection connection, FencedStatement clear, FencedStatement reserve, FencingToken token)
            throws SQLException {
        // expect: FencedOutSwallowed
        WriteOutcome outcome = clear.bind(token).execute(connection);
        if (!outcome.isApplied()) {
            LOG.warn("superseded: {}", outcome);
        }

        reserve.bind(token).execute(connection).orThrow();
    }

    void toAnEffect(String sku, FencingToken token) throws Exception {
        // expect: FencedOutSwallowed
        if (stock.clear(sku, token) == 0) {
            LOG.warn("superseded: {}", sku);
        }

        HttpRequest request = HttpRequest.newBuilder(URI.create("https://shop.example/" + sku))
                .POST(HttpRequest.BodyPublishers.ofString("cleared"))
                .build();
        http.send(request, HttpResponse.BodyHandlers.discarding());
    }

    void behindTheBlock(String sku, boolean clear, FencingToken token) {
        if (clear) {
            // expect: FencedOutSwallowed
            if (stock.clear(sku, token) == 0) {
                LOG.warn("superseded: {}", sku);
            }
        }

        reserveBoth(sku, token);
    }

    private void reserveBoth(String sku, FencingToken token) {
        stock.reserve(sku, token);
        stock.reserve(sku + "-spare", token);
    }

    void ended(String sku, FencingToken token) {
        // expect: none
        if (stock.clear(sku, token) == 0) {
            LOG.warn("superseded: {}", sku);
            return;
        }
        stock.reserve(sku, token);
    }

    void endedElsewhere(String sku, FencingToken token) {
        // expect: none
        if (stock.clear(sku, token) == 0) {
            end(sku);
        }
        stock.reserve(sku, token);
    }

    private static void end(String sku) {
        throw new IllegalStateException("superseded: " + sku);
    }

    void nothingMoreToDo(String sku, FencingToken token) {
        // expect: none
        stock.reserve(sku, token);
        if (stock.clear(sku, token) == 0) {
            LOG.warn("superseded: {}", sku);
        }
        LOG.info("left: {}", jdbc.queryForObject("SELECT count(*) FROM inventory", Long.class));
    }

    void askedAgain(String sku, FencingToken token) {
        // expect: none
        int rows = stock.clear(sku, token);
        if (rows == 0) {
            LOG.warn("superseded: {}", sku);
        }
        if (rows > 0) {
            stock.reserve(sku, token);
        }
    }

    void remembered(List<String> skus, FencingToken token) {
        // expect: none
        List<String> released = new ArrayList<>();
        if (stock.release(skus.get(0), token)) {
            released.add(skus.get(0));
        } else {
            LOG.warn("superseded: {}", skus.get(0));
        }
        if (!released.isEmpty()) {
            stock.reserve(skus.get(1), token);
        }
    }

    void onAnotherWay(String sku, int step, FencingToken token) {
        // expect: none
        switch (step) {
            case 1:
                if (stock.clear(sku, token) == 0) {
                    LOG.warn("superseded: {}", sku);
                }
                break;
            default:
                stock.reserve(sku, token);
        }
    }
}
