package cases.fencedout;

import dev.fencing.runtime.FencingToken;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.ScheduledExecutorService;

/** Writes run by somebody else, whose answer nobody takes from there. */
class Awaiting {

    private final StockWriter stock;
    private final ExecutorService workers;
    private final ScheduledExecutorService clock;

    Awaiting(StockWriter stock, ExecutorService workers, ScheduledExecutorService clock) {
        this.stock = stock;
        this.workers = workers;
        this.clock = clock;
    }

    void supplied(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        CompletableFuture.supplyAsync(() -> stock.clear(sku, token));
    }

    void suppliedTo(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        CompletableFuture.supplyAsync(() -> stock.clear(sku, token), workers);
    }

    void submitted(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        workers.submit(() -> stock.release(sku, token));
    }

    void submittedAndAwaited(String sku, FencingToken token) throws Exception {
        // expect: FencedResultIgnored
        workers.submit(() -> stock.release(sku, token)).get();
    }

    void joined(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        CompletableFuture.supplyAsync(() -> stock.clear(sku, token)).join();
    }

    void keptAndAwaited(String sku, FencingToken token) throws Exception {
        // expect: FencedResultIgnored
        Future<Integer> clearing = workers.submit(() -> stock.clear(sku, token));
        clearing.get();
    }

    void scheduled(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        clock.schedule(() -> stock.clear(sku, token), 5, TimeUnit.SECONDS);
    }

    void mapped(Optional<String> sku, FencingToken token) {
        // expect: FencedResultIgnored
        sku.map(each -> stock.clear(each, token));
    }

    void block(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        workers.submit(() -> {
            return stock.release(sku, token);
        });
    }

    void counted(List<String> skus, FencingToken token) {
        // expect: FencedResultIgnored
        skus.stream().map(each -> stock.clear(each, token)).toList();
    }

    int asked(String sku, FencingToken token) throws Exception {
        return workers.submit(() -> stock.clear(sku, token)).get();
    }

    Future<Integer> given(String sku, FencingToken token) {
        return workers.submit(() -> stock.clear(sku, token));
    }

    void lookedAtLater(String sku, FencingToken token) {
        CompletableFuture.supplyAsync(() -> stock.clear(sku, token)).thenAccept(rows -> {
            if (rows == 0) {
                throw new IllegalStateException("superseded");
            }
        });
    }

    void lookedAt(Optional<String> sku, FencingToken token) {
        sku.map(each -> stock.clear(each, token)).filter(rows -> rows > 0).orElseThrow();
    }

    int sum(List<String> skus, FencingToken token) {
        return skus.stream().mapToInt(each -> stock.clear(each, token)).sum();
    }

    void awaited(String sku, FencingToken token) throws Exception {
        Future<Integer> clearing = workers.submit(() -> stock.clear(sku, token));
        if (clearing.get() == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void all(List<Callable<Integer>> later, String sku, FencingToken token) {
        later.add(() -> stock.clear(sku, token));
    }
}
