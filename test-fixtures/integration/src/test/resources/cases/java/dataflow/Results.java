import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;
import org.slf4j.Logger;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;
import reactor.core.publisher.*;

class Results {
    interface Stock {
        @FencedWrite int clear(long id, @FencingEpoch long epoch);
        @FencedWrite int[] clearAll(List<Long> ids, @FencingEpoch long epoch);
        @FencedWrite Mono<Long> send(long id, @FencingEpoch long epoch);
        @FencedWrite Mono<Void> sendOrFail(long id, @FencingEpoch long epoch);
        @FencedWrite void close(long id, @FencingEpoch long epoch) throws FencedOutException;
    }

    enum Status { DONE, STALE }
    record Receipt(long id, int rows) {}
    record Lease(long id, @FencingEpoch long epoch) {}

    private Stock stock;
    private Logger log;
    private JdbcTemplate jdbc;
    private TransactionTemplate tx;
    private ExecutorService pool;
    private final RetryTemplate retry = RetryTemplate.builder().notRetryOn(FencedOutException.class).build();

    Status status(long id, @FencingEpoch long epoch) {
        return stock.clear(id, epoch) == 1 ? Status.DONE : Status.STALE;
    }

    Receipt receipt(long id, @FencingEpoch long epoch) {
        return new Receipt(id, stock.clear(id, epoch));
    }

    int checked(long id, @FencingEpoch long epoch) {
        int rows = stock.clear(id, epoch);
        Assert.state(rows == 1, "superseded");
        return rows;
    }

    Mono<Long> sendChecked(long id, @FencingEpoch long epoch) {
        return stock.send(id, epoch).flatMap(n -> n == 0 ? Mono.error(new IllegalStateException()) : Mono.just(n));
    }

    <T> T timed(Supplier<T> work) {
        return work.get();
    }

    void quietly(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            log.warn("failed", e);
        }
    }

    void thrice(Runnable work) {
        for (int i = 0; i < 3; i++) {
            try {
                work.run();
                return;
            } catch (RuntimeException e) {
                log.warn("failed", e);
            }
        }
    }

    // expect: FencedResultIgnored
    void enumDropped(List<Long> ids, @FencingEpoch long e) throws Exception {
        status(1, e);
    }

    // expect: FencedResultIgnored
    void recordDropped(List<Long> ids, @FencingEpoch long e) throws Exception {
        receipt(1, e);
    }

    // expect: none
    void asserted(List<Long> ids, @FencingEpoch long e) throws Exception {
        checked(1, e);
    }

    // expect: FencedResultIgnored
    void throughWrapper(List<Long> ids, @FencingEpoch long e) throws Exception {
        timed(() -> stock.clear(1, e));
    }

    // expect: none
    void enumTested(List<Long> ids, @FencingEpoch long e) throws Exception {
        for (long id : ids) if (status(id, e) == Status.STALE) return;
    }

    // expect: FencedOutSwallowed
    void enumLogged(List<Long> ids, @FencingEpoch long e) throws Exception {
        for (long id : ids) if (status(id, e) != Status.DONE) log.warn("stale");
    }

    // expect: none
    void switched(List<Long> ids, @FencingEpoch long e) throws Exception {
        switch (status(1, e)) { case DONE -> stock.close(1, e); case STALE -> log.warn("stale"); }
    }

    // expect: none
    void reactiveChecked(List<Long> ids, @FencingEpoch long e) throws Exception {
        sendChecked(1, e).then().block();
    }

    // expect: none
    void reactiveFilter(List<Long> ids, @FencingEpoch long e) throws Exception {
        stock.send(1, e).filter(n -> n > 0).switchIfEmpty(Mono.error(new IllegalStateException())).then().block();
    }

    // expect: FencedResultIgnored
    void reactiveEach(List<Long> ids, @FencingEpoch long e) throws Exception {
        Flux.fromIterable(ids).concatMap(id -> stock.send(id, e)).then().block();
    }

    // expect: FencedResultIgnored
    void reactiveLogged(List<Long> ids, @FencingEpoch long e) throws Exception {
        stock.send(1, e).doOnNext(n -> log.info("{}", n)).subscribe();
    }

    // expect: none
    void completions(List<Long> ids, @FencingEpoch long e) throws Exception {
        Flux.fromIterable(ids).concatMap(id -> stock.sendOrFail(id, e)).then().block();
    }

    // expect: FencedOutSwallowed
    void reactiveRetry(List<Long> ids, @FencingEpoch long e) throws Exception {
        stock.sendOrFail(1, e).retry(3).block();
    }

    // expect: FencedResultIgnored
    void allOf(List<Long> ids, @FencingEpoch long e) throws Exception {
        var all = ids.stream().map(id -> CompletableFuture.supplyAsync(() -> stock.clear(id, e))).toList();
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
    }

    // expect: FencedResultIgnored
    void invokeAll(List<Long> ids, @FencingEpoch long e) throws Exception {
        List<Callable<Integer>> tasks = new ArrayList<>();
        for (long id : ids) tasks.add(() -> stock.clear(id, e));
        pool.invokeAll(tasks);
    }

    // expect: FencedResultIgnored
    void neverRead(List<Long> ids, @FencingEpoch long e) throws Exception {
        AtomicInteger total = new AtomicInteger();
        ids.forEach(id -> total.addAndGet(stock.clear(id, e)));
        log.info("{}", total.get());
    }

    // expect: FencedResultIgnored
    void onlyTheLast(List<Long> ids, @FencingEpoch long e) throws Exception {
        int rows = 0;
        for (long id : ids) rows = stock.clear(id, e);
        if (rows == 0) throw new IllegalStateException();
    }

    // expect: none
    void batchTested(List<Long> ids, @FencingEpoch long e) throws Exception {
        for (int rows : stock.clearAll(ids, e)) if (rows == 0) return;
        stock.close(1, e);
    }

    // expect: none
    void batchMatched(List<Long> ids, @FencingEpoch long e) throws Exception {
        if (Arrays.stream(stock.clearAll(ids, e)).anyMatch(n -> n == 0)) return;
        stock.close(1, e);
    }

    // expect: FencedResultIgnored
    void batchFailuresOnly(List<Long> ids, @FencingEpoch long e) throws Exception {
        for (int rows : stock.clearAll(ids, e)) if (rows == java.sql.Statement.EXECUTE_FAILED) return;
    }

    // expect: none
    void boxed(List<Long> ids, @FencingEpoch long e) throws Exception {
        Boolean done = tx.execute(s -> stock.clear(1, e) == 1);
        if (!Boolean.TRUE.equals(done)) return;
        stock.close(1, e);
    }

    // expect: none
    void nullOrZero(List<Long> ids, @FencingEpoch long e) throws Exception {
        Integer rows = tx.execute(s -> stock.clear(1, e));
        if (rows == null || rows == 0) return;
        stock.close(1, e);
    }

    // expect: FencedOutSwallowed
    void afterTransaction(List<Long> ids, @FencingEpoch long e) throws Exception {
        tx.executeWithoutResult(s -> { if (stock.clear(1, e) == 0) log.warn("stale"); });
        stock.close(1, e);
    }

    // expect: none
    void flag(List<Long> ids, @FencingEpoch long e) throws Exception {
        boolean held = true;
        for (int i = 0; held && i < ids.size(); i++) held = stock.clear(i, e) > 0;
        if (held) stock.close(1, e);
    }

    // expect: none
    void labelledBreak(List<Long> ids, @FencingEpoch long e) throws Exception {
        outer: for (long a : ids) for (long b : ids) if (stock.clear(a + b, e) == 0) break outer;
    }

    // expect: FencedOutSwallowed
    void innerBreak(List<Long> ids, @FencingEpoch long e) throws Exception {
        for (long a : ids) for (long b : ids) if (stock.clear(a + b, e) == 0) break;
    }

    // expect: none
    void allMatch(List<Long> ids, @FencingEpoch long e) throws Exception {
        if (!ids.stream().allMatch(id -> stock.clear(id, e) == 1)) log.warn("stale");
    }

    // expect: none
    void takeWhile(List<Long> ids, @FencingEpoch long e) throws Exception {
        ids.stream().takeWhile(id -> stock.clear(id, e) == 1).forEach(id -> log.info("{}", id));
    }

    // expect: none
    void excludedFromRetry(List<Long> ids, @FencingEpoch long e) throws Exception {
        retry.execute(c -> { stock.close(1, e); return null; });
    }

    // expect: FencedOutSwallowed
    void ownRetry(List<Long> ids, @FencingEpoch long e) throws Exception {
        thrice(() -> stock.close(1, e));
    }

    // expect: FencedOutSwallowed
    void ownCatch(List<Long> ids, @FencingEpoch long e) throws Exception {
        quietly(() -> stock.close(1, e));
        stock.close(2, e);
    }

    // expect: none
    void ownCatchAtEnd(List<Long> ids, @FencingEpoch long e) throws Exception {
        quietly(() -> stock.close(1, e));
    }

    // expect: none
    void optionalEpoch(List<Long> ids, @FencingEpoch long e) throws Exception {
        Optional.of(e).ifPresent(epoch -> stock.close(1, epoch));
    }

    // expect: none
    void optionalLease(List<Long> ids, @FencingEpoch long e) throws Exception {
        Optional.of(new Lease(1, e)).ifPresent(lease -> stock.close(1, lease.epoch()));
    }

    // expect: EpochNotFromClaim
    void defaultEpoch(List<Long> ids, @FencingEpoch long e) throws Exception {
        stock.close(1, Optional.of(new Lease(1, e)).map(Lease::epoch).orElse(0L));
    }

    // expect: none
    void filteredEpoch(List<Long> ids, @FencingEpoch long e) throws Exception {
        stock.close(1, Optional.of(new Lease(1, e)).map(l -> l.epoch()).filter(x -> x > 0).orElseThrow(Error::new));
    }
}
