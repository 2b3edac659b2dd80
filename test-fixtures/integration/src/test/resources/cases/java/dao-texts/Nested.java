package cases.daotexts;

import dev.fencing.runtime.FencingToken;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Counts that are handed to other code of the module. */
class Nested {

    private final StockStore stock;
    private final IntConsumer counter;
    private int total;

    Nested(StockStore stock, IntConsumer counter) {
        this.stock = stock;
        this.counter = counter;
    }

    void passed(String sku, FencingToken token) {
        require(stock.clear(sku, token));
    }

    private static void require(int rows) {
        if (rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void supplied(String sku, FencingToken token) {
        check(() -> stock.release(sku, token));
    }

    private static void check(BooleanSupplier write) {
        if (!write.getAsBoolean()) {
            throw new IllegalStateException("superseded");
        }
    }

    void accepted(String sku, FencingToken token) {
        counter.accept(stock.clear(sku, token));
    }

    void inTheField(String sku, FencingToken token) {
        total += stock.clear(sku, token);
    }

    int total() {
        return total;
    }

    Report report(String sku, FencingToken token) {
        int rows = stock.clear(sku, token);
        boolean released = stock.release(sku, token);
        return new Report(sku, rows, released);
    }

    record Report(String sku, int rows, boolean released) {}

    int[] array(String a, String b, FencingToken token) {
        int[] rows = {stock.clear(a, token), stock.clear(b, token)};
        return rows;
    }

    int best(String a, String b, FencingToken token) {
        int rows = Math.max(stock.clear(a, token), stock.clear(b, token));
        return rows;
    }

    void reassigned(String a, String b, FencingToken token) {
        int rows = stock.clear(a, token);
        require(rows);
        rows = stock.clear(b, token);
        require(rows);
    }

    void last(String a, FencingToken token) {
        boolean done = stock.release(a, token);
        Runnable later = () -> {
            if (!done) {
                throw new IllegalStateException("superseded");
            }
        };
        later.run();
    }
}
