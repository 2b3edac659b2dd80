package cases.daolayer;

import dev.fencing.runtime.FencingToken;
import org.springframework.dao.TransientDataAccessException;

class Retry {

    private final Defaults stock;

    Retry(Defaults stock) {
        this.stock = stock;
    }

    void untilDone(String sku, FencingToken token) {
        boolean done = false;
        for (int i = 0; i < 3 && !done; i++) {
            // expect: FencedOutSwallowed
            done = stock.zero(sku, token);
        }
    }

    boolean onDeadlock(String sku, FencingToken token) {
        for (int i = 0; i < 3; i++) {
            try {
                return stock.zero(sku, token);
            } catch (TransientDataAccessException e) {
                System.err.println("deadlock, trying again");
            }
        }
        return false;
    }

    void logAndGoOn(Iterable<String> skus, FencingToken token) {
        for (String sku : skus) {
            // expect: FencedOutSwallowed
            if (!stock.zero(sku, token)) {
                System.err.println("superseded at " + sku);
            }
        }
    }

    void stop(Iterable<String> skus, FencingToken token) {
        for (String sku : skus) {
            if (!stock.zero(sku, token)) {
                System.err.println("superseded at " + sku);
                break;
            }
        }
    }
}
