package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Retrying {
    Items items;
    JdbcTemplate jdbc;

    // expect: WorkAfterRejection
    void untilApplied(Execution execution, String sku) throws InterruptedException {
        while (items.take(sku, 1, execution.token().epoch()) == 0) {
            Thread.sleep(100);
        }
    }

    // expect: WorkAfterRejection
    void withBackOff(FencingToken token, String sku) {
        for (int attempt = 0; items.store(sku, 1, token.epoch()) == 0; attempt++) {
            backOff(attempt);
        }
    }

    // expect: WorkAfterRejection
    void threeTimes(FencingToken token, String sku) {
        int attempt = 0;
        while (true) {
            if (items.store(sku, 1, token.epoch()) == 1) {
                return;
            }
            backOff(attempt++);
        }
    }

    private void backOff(int attempt) {
        if (attempt > 3) {
            throw new IllegalStateException("gave up");
        }
    }

    // expect: none
    void firstThatHasStock(FencingToken token, Iterator<String> skus) {
        while (skus.hasNext()) {
            if (items.take(skus.next(), 1, token.epoch()) == 1) {
                return;
            }
        }
    }

    // expect: none
    void whileTheClaimIsHeld(Execution execution, String sku) {
        while (items.take(sku, 1, execution.token().epoch()) == 0) {
            execution.throwIfCancelled();
        }
    }

    // expect: none
    void eachOnce(FencingToken token, List<String> skus) {
        for (int i = 0; i < skus.size(); i++) {
            if (items.take(skus.get(i), 1, token.epoch()) == 0) {
                throw new IllegalStateException("fenced out");
            }
        }
    }

    // expect: none
    void searchesByIndex(FencingToken token, String[] skus) {
        for (int i = 0; i < skus.length; i++) {
            if (items.take(skus[i], 1, token.epoch()) == 1) {
                return;
            }
            backOff(i);
        }
    }
}
