package cases.daolayer;

import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

class Async {

    private final Defaults stock;
    private final ExecutorService workers;

    Async(Defaults stock, ExecutorService workers) {
        this.stock = stock;
        this.workers = workers;
    }

    void all(List<String> skus, FencingToken token) throws Exception {
        List<Future<Boolean>> running = new ArrayList<>();
        for (String sku : skus) {
            running.add(workers.submit(() -> stock.zero(sku, token)));
        }
        for (Future<Boolean> each : running) {
            if (!each.get()) {
                throw new IllegalStateException("superseded");
            }
        }
    }

    CompletableFuture<Boolean> later(String sku, FencingToken token) {
        return CompletableFuture.supplyAsync(() -> stock.zero(sku, token), workers);
    }

    void both(String one, String other, FencingToken token) {
        CompletableFuture<Boolean> first = later(one, token);
        CompletableFuture<Boolean> second = later(other, token);
        boolean done = first.thenCombine(second, (a, b) -> a && b).join();
        if (!done) {
            throw new IllegalStateException("superseded");
        }
    }

    void invoked(String sku, FencingToken token) throws Exception {
        List<Callable<Boolean>> work = List.of(() -> stock.zero(sku, token));
        for (Future<Boolean> each : workers.invokeAll(work)) {
            if (!each.get()) {
                throw new IllegalStateException("superseded");
            }
        }
    }

    void forgotten(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        CompletableFuture.supplyAsync(() -> stock.zero(sku, token))
                .exceptionally(e -> false);
    }

    void logged(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        CompletableFuture.supplyAsync(() -> stock.zero(sku, token))
                .thenAccept(done -> System.out.println("done: " + done));
    }
}
