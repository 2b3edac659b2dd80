package billing;

import dev.fencing.annotations.FencingEpoch;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.util.Assert;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class Buggy extends Job {
    // expect: FencedResultIgnored
    void onlyWhenStrict(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (strict && rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    boolean successBeforeTheTest(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (!strict) {
            return true;
        }
        return rows == 1;
    }

    // expect: FencedResultIgnored
    void writeBeforeEarlyReturn(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (strict) {
            service.payOrThrow(id + 2, epoch);
            return;
        }
        require(rows);
    }

    // expect: FencedResultIgnored
    void oneSwitchCase(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        switch (mode) {
            case 1 -> require(rows);
            default -> log.info("paid");
        }
    }

    // expect: FencedResultIgnored
    void helperTestsSometimes(long id, @FencingEpoch long epoch) {
        requireIfStrict(invoices.pay(id, epoch));
    }

    // expect: FencedResultIgnored
    void sumAgainstZero(long id, @FencingEpoch long epoch) {
        int first = invoices.pay(id, epoch);
        require(first);
        if (first + invoices.pay(id + 1, epoch) == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    void loopTotalAgainstZero(List<Long> ids, @FencingEpoch long epoch) {
        int total = 0;
        for (long each : ids) {
            total += invoices.pay(each, epoch);
        }
        if (total == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    boolean streamTotalIsPositive(List<Long> ids, @FencingEpoch long epoch) {
        return ids.stream().mapToInt(each -> invoices.pay(each, epoch)).sum() > 0;
    }

    // expect: FencedResultIgnored
    void serviceTotalAgainstZero(List<Long> ids, @FencingEpoch long epoch) {
        if (service.payEach(ids, epoch) == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    void firstOfBatch(List<Long> ids, @FencingEpoch long epoch) {
        int[] counts = invoices.payAll(ids, epoch);
        if (counts[0] == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    void lastOfBatch(List<Long> ids, @FencingEpoch long epoch) {
        int[] counts = invoices.payAll(ids, epoch);
        require(counts[counts.length - 1]);
    }

    // expect: FencedResultIgnored
    boolean anyOfBatch(List<Long> ids, @FencingEpoch long epoch) {
        return Arrays.stream(invoices.payAll(ids, epoch)).anyMatch(n -> n > 0);
    }

    // expect: FencedResultIgnored
    void lastOfLoop(List<Long> ids, @FencingEpoch long epoch) {
        int last = 0;
        for (long each : ids) {
            int rows = invoices.pay(each, epoch);
            last = rows;
        }
        require(last);
    }

    // expect: FencedResultIgnored
    void inverted(long id, @FencingEpoch long epoch) {
        if (invoices.pay(id, epoch) > 0) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    void invertedThroughService(long id, @FencingEpoch long epoch) {
        if (service.tryPay(id, epoch)) {
            throw new IllegalStateException("superseded");
        }
    }

    // expect: FencedResultIgnored
    void invertedAssertion(long id, @FencingEpoch long epoch) {
        Assert.state(invoices.pay(id, epoch) == 0, "superseded");
    }

    // expect: FencedResultIgnored
    void transactionTestedSometimes(long id, @FencingEpoch long epoch) {
        Integer rows = tx.execute(status -> invoices.pay(id, epoch));
        if (strict) {
            require(rows);
        }
    }

    // expect: FencedResultIgnored
    void futureTestedSometimes(long id, @FencingEpoch long epoch) {
        var rows = CompletableFuture.supplyAsync(() -> invoices.pay(id, epoch));
        if (strict) {
            require(rows.join());
        }
    }

    // expect: FencedResultIgnored
    Mono<Integer> monoInverted(long id, @FencingEpoch long epoch) {
        return Mono.fromCallable(() -> invoices.pay(id, epoch)).doOnNext(n -> {
            if (n == 1) {
                throw new IllegalStateException("superseded");
            }
        }).thenReturn(1);
    }

    // expect: FencedResultIgnored
    Mono<Boolean> fluxTotalIsPositive(List<Long> ids, @FencingEpoch long epoch) {
        return Flux.fromIterable(ids).map(each -> invoices.pay(each, epoch)).reduce(0, Integer::sum).map(n -> n > 0);
    }

    // expect: FencedResultIgnored
    void testedOnlyInCatch(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        try {
            Thread.sleep(1);
        } catch (InterruptedException e) {
            require(rows);
        }
    }

    // expect: FencedResultIgnored
    boolean eitherApplied(List<Long> ids, @FencingEpoch long epoch) {
        boolean any = false;
        for (long each : ids) {
            any |= service.tryPay(each, epoch);
        }
        return any;
    }

    // expect: FencedOutSwallowed
    void shortTotalLogged(long id, List<Long> ids, @FencingEpoch long epoch) {
        int total = Arrays.stream(invoices.payAll(ids, epoch)).sum();
        if (total != ids.size()) {
            log.warn("short");
        }
        service.payOrThrow(id + 2, epoch);
    }

    // expect: FencedOutSwallowed
    void stopsOnlyWhenStrict(long id, @FencingEpoch long epoch) {
        if (invoices.pay(id, epoch) == 0 && strict) {
            throw new IllegalStateException("superseded");
        }
        service.payOrThrow(id + 2, epoch);
    }

    // expect: FencedOutSwallowed
    void breaksAndWrites(long id, List<Long> ids, @FencingEpoch long epoch) {
        for (long each : ids) {
            if (invoices.pay(each, epoch) == 0) {
                break;
            }
        }
        service.payOrThrow(id + 2, epoch);
    }

    // expect: FencedResultIgnored
    void loopTotalGuardsTheNextStep(long id, List<Long> ids, @FencingEpoch long epoch) {
        int total = 0;
        for (long each : ids) {
            total += invoices.pay(each, epoch);
        }
        if (total > 0) {
            service.payOrThrow(id + 2, epoch);
        }
    }

    boolean eitherWasPaid(long id, @FencingEpoch long epoch) {
        return invoices.pay(id, epoch) + invoices.pay(id + 1, epoch) > 0;
    }

    // expect: FencedResultIgnored
    void trustsAHelperThatAddsCounts(long id, @FencingEpoch long epoch) {
        if (!eitherWasPaid(id, epoch)) {
            throw new IllegalStateException("superseded");
        }
    }
}
