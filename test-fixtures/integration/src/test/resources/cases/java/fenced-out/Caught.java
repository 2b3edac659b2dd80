package cases.fencedout;

import dev.fencing.runtime.ExecutionCancelledException;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingToken;
import java.util.Iterator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.TransientDataAccessException;

/** The signal is told from other failures, or remembered: what the code behind it makes of that. */
class Caught {

    private static final Logger LOG = LoggerFactory.getLogger(Caught.class);

    private final StockWriter stock;

    Caught(StockWriter stock) {
        this.stock = stock;
    }

    void asCancellation(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        try {
            stock.reserve(sku, token);
        } catch (ExecutionCancelledException e) {
            LOG.warn("cancelled", e);
        }

        LOG.info("reserved: {}", sku);
    }

    boolean reportedAsDone(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        try {
            stock.reserve(sku, token);
        } catch (FencedOutException e) {
            LOG.warn("superseded", e);
        }

        return true;
    }

    void onlyTransientLeaves(String sku, FencingToken token) {
        // expect: FencedOutSwallowed
        try {
            stock.reserve(sku, token);
        } catch (RuntimeException e) {
            if (e instanceof TransientDataAccessException) {
                throw e;
            }
            LOG.warn("not reserved", e);
        }

        LOG.info("next");
    }

    void againWhileFlagged(String sku, FencingToken token) {
        boolean again;
        do {
            again = false;
            // expect: FencedOutSwallowed
            try {
                stock.reserve(sku, token);
            } catch (RuntimeException e) {
                again = true;
            }
        } while (again);
    }

    void thrownAtTheEnd(List<String> skus, FencingToken token) {
        RuntimeException last = null;
        for (String sku : skus) {
            // expect: FencedOutSwallowed
            try {
                stock.reserve(sku, token);
            } catch (RuntimeException e) {
                last = e;
            }
        }
        if (last != null) {
            throw last;
        }
    }

    void rethrownIfFencedOut(String sku, FencingToken token) {
        // expect: none
        try {
            stock.reserve(sku, token);
        } catch (RuntimeException e) {
            if (e instanceof FencedOutException) {
                throw e;
            }
            LOG.warn("will be tried again later", e);
        }
        LOG.info("next");
    }

    void rethrownUnlessTransient(String sku, FencingToken token) {
        // expect: none
        try {
            stock.reserve(sku, token);
        } catch (RuntimeException e) {
            if (!(e instanceof TransientDataAccessException)) {
                throw e;
            }
            LOG.warn("will be tried again later", e);
        }
        LOG.info("next");
    }

    boolean reportedAsNotDone(String sku, FencingToken token) {
        // expect: none
        try {
            stock.reserve(sku, token);
            return true;
        } catch (FencedOutException e) {
            LOG.warn("superseded", e);
        }
        return false;
    }

    void remembered(String sku, FencingToken token) {
        // expect: none
        boolean fencedOut = false;
        try {
            stock.reserve(sku, token);
        } catch (FencedOutException e) {
            fencedOut = true;
        }
        if (!fencedOut) {
            stock.reserve(sku + "-spare", token);
        }
    }

    void untilFencedOut(Iterator<String> skus, FencingToken token) {
        // expect: none
        boolean fencedOut = false;
        while (!fencedOut && skus.hasNext()) {
            try {
                stock.reserve(skus.next(), token);
            } catch (FencedOutException e) {
                fencedOut = true;
            }
        }
    }

    void leftWhenFencedOut(List<String> skus, FencingToken token) {
        // expect: none
        boolean fencedOut = false;
        for (String sku : skus) {
            try {
                stock.reserve(sku, token);
            } catch (FencedOutException e) {
                fencedOut = true;
            }
            if (fencedOut) {
                break;
            }
        }
    }
}
