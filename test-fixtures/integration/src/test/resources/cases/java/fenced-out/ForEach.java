package cases.fencedout;

import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lambda that runs for each element is a loop, which its {@code return} does not end. */
class ForEach {

    private static final Logger LOG = LoggerFactory.getLogger(ForEach.class);

    private final StockWriter stock;

    ForEach(StockWriter stock) {
        this.stock = stock;
    }

    void caught(List<String> skus, FencingToken token) {
        skus.forEach(sku -> {
            // expect: FencedOutSwallowed
            try {
                stock.reserve(sku, token);
            } catch (FencedOutException e) {
                LOG.warn("superseded", e);
            }
        });
    }

    void caughtAndReturned(List<String> skus, FencingToken token) {
        skus.stream().filter(sku -> !sku.isEmpty()).forEach(sku -> {
            // expect: FencedOutSwallowed
            try {
                stock.reserve(sku, token);
            } catch (RuntimeException e) {
                LOG.warn("superseded", e);
                return;
            }

            LOG.info("reserved: {}", sku);
        });
    }

    void returned(Map<String, Integer> quantities, FencingToken token) {
        quantities.forEach((sku, quantity) -> {
            // expect: FencedOutSwallowed
            if (stock.clear(sku, token) == 0) {
                return;
            }

            LOG.info("cleared: {}", sku);
        });
    }

    void told(List<String> skus, FencingToken token) {
        skus.forEach(sku -> {
            // expect: FencedOutSwallowed
            if (stock.clear(sku, token) == 0) {
                LOG.warn("superseded: {}", sku);
            }
        });
    }

    void thrown(List<String> skus, FencingToken token) {
        // expect: none
        skus.forEach(sku -> {
            if (stock.clear(sku, token) == 0) {
                throw new IllegalStateException("superseded: " + sku);
            }
        });
    }

    void rethrown(List<String> skus, FencingToken token) {
        // expect: none
        skus.forEach(sku -> {
            try {
                stock.reserve(sku, token);
            } catch (FencedOutException e) {
                LOG.warn("superseded", e);
                throw e;
            }
        });
    }
}
