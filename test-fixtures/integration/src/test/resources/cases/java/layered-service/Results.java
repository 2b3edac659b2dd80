package warehouse;

import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

class Results {

    private StockDao dao;
    private Logger log;
    private ExecutorService pool;
    private TransactionTemplate tx;
    private RetryTemplate injected;

    interface Cleaner {
        boolean clean(long id, FencingToken token);
    }

    record Removal(long id, int rows) {}

    enum Status {
        DONE,
        STALE
    }

    // expect: FencedResultIgnored
    void throughInterface(Cleaner cleaner, FencingToken token) {
        cleaner.clean(1, token);
    }

    Status status(long id, @FencingEpoch long epoch) {
        return dao.remove(id, epoch) == 1 ? Status.DONE : Status.STALE;
    }

    // expect: FencedResultIgnored
    void statusLogged(@FencingEpoch long epoch) {
        log.info("status {}", status(1, epoch));
    }

    // expect: none
    void statusSwitched(@FencingEpoch long epoch) {
        switch (status(1, epoch)) {
            case DONE -> log.info("done");
            case STALE -> throw new IllegalStateException("claim lost");
        }
        dao.removeOrThrow(2, epoch);
    }

    // expect: FencedOutSwallowed
    void statusOnlyWarns(@FencingEpoch long epoch) {
        switch (status(1, epoch)) {
            case DONE -> log.info("done");
            case STALE -> log.warn("stale");
        }
        dao.removeOrThrow(2, epoch);
    }

    Removal removal(long id, @FencingEpoch long epoch) {
        return new Removal(id, dao.remove(id, epoch));
    }

    // expect: FencedResultIgnored
    void recordDropped(@FencingEpoch long epoch) {
        removal(1, epoch);
    }

    // expect: FencedResultIgnored
    void recordLogged(@FencingEpoch long epoch) {
        Removal result = removal(1, epoch);
        log.info("{} rows", result.rows());
    }

    // expect: none
    void recordTested(@FencingEpoch long epoch) {
        if (removal(1, epoch).rows() == 0) {
            throw new IllegalStateException("claim lost");
        }
    }

    // expect: FencedResultIgnored
    void summedAndLogged(List<Long> ids, @FencingEpoch long epoch) {
        int total = 0;
        for (long id : ids) {
            total += dao.remove(id, epoch);
        }
        log.info("removed " + total);
    }

    // expect: none
    void summedAndCompared(List<Long> ids, @FencingEpoch long epoch) {
        int total = ids.stream().mapToInt(id -> dao.remove(id, epoch)).sum();
        if (total != ids.size()) {
            throw new IllegalStateException("claim lost");
        }
    }

    // expect: FencedResultIgnored
    void countedAtomically(List<Long> ids, @FencingEpoch long epoch) {
        AtomicInteger total = new AtomicInteger();
        ids.forEach(id -> total.addAndGet(dao.remove(id, epoch)));
        log.info("{}", total.get());
    }

    // expect: FencedResultIgnored
    void negativeOnly(@FencingEpoch long epoch) {
        if (dao.remove(1, epoch) < 0) {
            throw new IllegalStateException("claim lost");
        }
    }

    // expect: FencedResultIgnored
    void appendedToReport(@FencingEpoch long epoch) {
        StringBuilder report = new StringBuilder();
        report.append("rows: ").append(dao.remove(1, epoch));
        log.info(report.toString());
    }

    // expect: FencedResultIgnored
    void futuresAwaited(List<Long> ids, @FencingEpoch long epoch) throws Exception {
        List<Future<Integer>> all = new ArrayList<>();
        for (long id : ids) {
            all.add(pool.submit(() -> dao.remove(id, epoch)));
        }
        for (Future<Integer> each : all) {
            each.get();
        }
    }

    // expect: none
    void futuresTested(List<Long> ids, @FencingEpoch long epoch) throws Exception {
        List<Future<Integer>> all = new ArrayList<>();
        for (long id : ids) {
            all.add(pool.submit(() -> dao.remove(id, epoch)));
        }
        for (Future<Integer> each : all) {
            if (each.get() == 0) {
                throw new IllegalStateException("claim lost");
            }
        }
    }

    // expect: FencedResultIgnored
    void allOf(List<Long> ids, @FencingEpoch long epoch) {
        CompletableFuture.allOf(
                        ids.stream()
                                .map(
                                        id ->
                                                CompletableFuture.supplyAsync(
                                                        () -> dao.remove(id, epoch)))
                                .toArray(CompletableFuture[]::new))
                .join();
    }

    // expect: FencedResultIgnored
    void handled(@FencingEpoch long epoch) {
        CompletableFuture.supplyAsync(() -> dao.remove(1, epoch))
                .handle((rows, failure) -> "done")
                .join();
    }

    // expect: none
    void accepted(@FencingEpoch long epoch) {
        CompletableFuture.supplyAsync(() -> dao.remove(1, epoch))
                .thenAccept(this::requireOne)
                .join();
    }

    private void requireOne(int rows) {
        if (rows != 1) {
            throw new IllegalStateException("claim lost");
        }
    }

    // expect: FencedResultIgnored
    Mono<Void> fluxThen(List<Long> ids, @FencingEpoch long epoch) {
        return Flux.fromIterable(ids)
                .concatMap(id -> dao.removeLater(id, epoch))
                .collectList()
                .then();
    }

    // expect: FencedResultIgnored
    Mono<Void> zipped(@FencingEpoch long epoch) {
        return Mono.zip(dao.removeLater(1, epoch), Mono.just("x")).then();
    }

    // expect: FencedResultIgnored
    Mono<Void> traced(@FencingEpoch long epoch) {
        return dao.removeLater(1, epoch)
                .doOnSubscribe(s -> log.debug("start"))
                .checkpoint()
                .log()
                .then();
    }

    // expect: none
    Mono<Void> filtered(@FencingEpoch long epoch) {
        return dao.removeLater(1, epoch)
                .filter(rows -> rows > 0)
                .switchIfEmpty(Mono.error(new IllegalStateException()))
                .then();
    }

    // expect: none
    Mono<Void> sunk(@FencingEpoch long epoch) {
        return dao.removeLater(1, epoch)
                .handle(
                        (rows, sink) -> {
                            if (rows == 0) {
                                sink.error(new IllegalStateException());
                            }
                        })
                .then();
    }

    // expect: FencedResultIgnored
    void parallel(List<Long> ids, @FencingEpoch long epoch) {
        ids.stream().map(id -> dao.remove(id, epoch)).parallel().sorted().toList();
    }

    private <T> T timed(Supplier<T> work) {
        long start = System.nanoTime();
        try {
            return work.get();
        } finally {
            log.debug("{} ns", System.nanoTime() - start);
        }
    }

    // expect: FencedResultIgnored
    void timedAndDropped(@FencingEpoch long epoch) {
        timed(() -> dao.remove(1, epoch));
    }

    // expect: none
    void timedAndTested(@FencingEpoch long epoch) {
        requireOne(timed(() -> dao.remove(1, epoch)));
    }

    // expect: none
    void booleanOfTransaction(@FencingEpoch long epoch) {
        if (!Boolean.TRUE.equals(tx.execute(status -> dao.remove(1, epoch) == 1))) {
            return;
        }
        dao.removeOrThrow(2, epoch);
    }

    // expect: FencedOutSwallowed
    void retriedByHand(@FencingEpoch long epoch) {
        int attempts = 0;
        int rows;
        do {
            rows = dao.remove(1, epoch);
        } while (rows == 0 && ++attempts < 3);
    }

    // expect: FencedOutSwallowed
    void retriedInCatch(@FencingEpoch long epoch) {
        for (int attempt = 0; attempt < 3; attempt++) {
            try {
                dao.removeOrThrow(1, epoch);
                return;
            } catch (RuntimeException e) {
                log.warn("again", e);
            }
        }
    }

    // expect: none
    void retriedWhenTransient(@FencingEpoch long epoch) {
        for (int attempt = 0; attempt < 3; attempt++) {
            try {
                dao.removeOrThrow(1, epoch);
                return;
            } catch (TransientDataAccessException e) {
                log.warn("again", e);
            }
        }
    }

    // expect: FencedOutSwallowed
    void retriedByTemplate(@FencingEpoch long epoch) {
        RetryTemplate.builder()
                .maxAttempts(3)
                .build()
                .execute(
                        context -> {
                            dao.removeOrThrow(1, epoch);
                            return null;
                        });
    }

    // expect: FencedOutSwallowed
    Mono<Object> retriedByReactor(@FencingEpoch long epoch) {
        return Mono.fromRunnable(() -> dao.removeOrThrow(1, epoch)).retryWhen(Retry.max(3));
    }

    // expect: FencedOutSwallowed
    Mono<Integer> retriedAfterTest(@FencingEpoch long epoch) {
        return dao.removeLater(1, epoch)
                .flatMap(
                        rows ->
                                rows == 0
                                        ? Mono.<Integer>error(new IllegalStateException())
                                        : Mono.just(rows))
                .retryWhen(Retry.max(3));
    }

    // expect: none
    Mono<Object> retriedWithFilter(@FencingEpoch long epoch) {
        return Mono.fromRunnable(() -> dao.removeOrThrow(1, epoch))
                .retryWhen(Retry.max(3).filter(TransientDataAccessException.class::isInstance));
    }

    // expect: FencedOutSwallowed
    void recovered(@FencingEpoch long epoch) {
        CompletableFuture.runAsync(() -> dao.removeOrThrow(1, epoch))
                .exceptionally(failure -> null)
                .join();
        dao.removeOrThrow(2, epoch);
    }

    // expect: none
    void endsQuietly(@FencingEpoch long epoch) {
        CompletableFuture.runAsync(() -> dao.removeOrThrow(1, epoch))
                .exceptionally(
                        failure -> {
                            log.warn("stopped", failure);
                            return null;
                        })
                .join();
    }

    // expect: none
    void stopsByFlag(List<Long> ids, @FencingEpoch long epoch) {
        boolean current = true;
        for (int i = 0; current && i < ids.size(); i++) {
            current = dao.remove(ids.get(i), epoch) == 1;
        }
    }

    // expect: none
    boolean allMatch(List<Long> ids, @FencingEpoch long epoch) {
        return ids.stream().allMatch(id -> dao.remove(id, epoch) == 1);
    }

    // expect: FencedOutSwallowed
    void failureLostWithFuture(@FencingEpoch long epoch) {
        pool.submit(() -> requireOne(dao.remove(1, epoch)));
        dao.removeOrThrow(2, epoch);
    }

    // expect: none
    void failureAwaited(@FencingEpoch long epoch) throws Exception {
        pool.submit(() -> requireOne(dao.remove(1, epoch))).get();
        dao.removeOrThrow(2, epoch);
    }
}
