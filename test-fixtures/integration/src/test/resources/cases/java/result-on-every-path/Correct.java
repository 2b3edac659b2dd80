package billing;

import dev.fencing.annotations.FencingEpoch;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.dao.DataAccessException;
import org.springframework.util.Assert;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class Correct extends Job {
    void sumAgainstTwo(long id, @FencingEpoch long epoch) {
        if (invoices.pay(id, epoch) + invoices.pay(id + 1, epoch) != 2) {
            throw new IllegalStateException("superseded");
        }
    }

    void loopTotalAgainstSize(long id, List<Long> ids, @FencingEpoch long epoch) {
        int total = 0;
        for (long each : ids) {
            total += invoices.pay(each, epoch);
        }
        if (total < ids.size()) {
            throw new IllegalStateException("superseded");
        }
        service.payOrThrow(id + 2, epoch);
    }

    void serviceTotalAgainstSize(long id, List<Long> ids, @FencingEpoch long epoch) {
        if (service.payEach(ids, epoch) != ids.size()) {
            return;
        }
        service.payOrThrow(id + 2, epoch);
    }

    void totalUnlessEmpty(List<Long> ids, @FencingEpoch long epoch) {
        int total = Arrays.stream(invoices.payAll(ids, epoch)).sum();
        if (!ids.isEmpty() && total != ids.size()) {
            throw new IllegalStateException("superseded");
        }
    }

    void everyElement(long id, List<Long> ids, @FencingEpoch long epoch) {
        for (int n : invoices.payAll(ids, epoch)) {
            if (n != Statement.SUCCESS_NO_INFO && n != 1) {
                throw new IllegalStateException("superseded");
            }
        }
        service.payOrThrow(id + 2, epoch);
    }

    void everyIndex(List<Long> ids, @FencingEpoch long epoch) {
        int[] counts = invoices.payAll(ids, epoch);
        for (int i = 0; i < ids.size(); i++) {
            require(counts[i]);
        }
    }

    void bothElements(long id, @FencingEpoch long epoch) {
        int[] counts = invoices.payAll(List.of(id, id + 1), epoch);
        if (counts[0] == 0 || counts[1] == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void anyRejected(long id, List<Long> ids, @FencingEpoch long epoch) {
        if (Arrays.stream(invoices.payAll(ids, epoch)).anyMatch(n -> n == 0)) {
            return;
        }
        service.payOrThrow(id + 2, epoch);
    }

    boolean allApplied(List<Long> ids, @FencingEpoch long epoch) {
        return Arrays.stream(invoices.payAll(ids, epoch)).allMatch(n -> n == 1);
    }

    void forEachCount(List<Long> ids, @FencingEpoch long epoch) {
        Arrays.stream(invoices.payAll(ids, epoch)).forEach(n -> {
            if (n == 0) {
                throw new IllegalStateException("superseded");
            }
        });
    }

    void arrayAsVariable(long id, @FencingEpoch long epoch) {
        int[] rows = {0};
        tx.executeWithoutResult(status -> rows[0] = invoices.pay(id, epoch));
        require(rows[0]);
    }

    String oneAfterTheOther(long id, @FencingEpoch long epoch) {
        int first = invoices.pay(id, epoch);
        int second = invoices.pay(id + 1, epoch);
        if (first == 0) {
            return "first";
        }
        if (second == 0) {
            return "second";
        }
        return "done";
    }

    void bothApplied(long id, @FencingEpoch long epoch) {
        int first = invoices.pay(id, epoch);
        int second = invoices.pay(id + 1, epoch);
        if (first == 1 && second == 1) {
            service.payOrThrow(id + 2, epoch);
        }
    }

    void sameGuardTwice(long id, @FencingEpoch long epoch) {
        int rows = 0;
        if (strict) {
            rows = invoices.pay(id, epoch);
        }
        if (strict && rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void flagBesideTheWrite(long id, @FencingEpoch long epoch) {
        int rows = 0;
        boolean wrote = false;
        if (strict) {
            rows = invoices.pay(id, epoch);
            wrote = true;
        }
        if (wrote) {
            require(rows);
        }
    }

    String cancelledOrRejected(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (Thread.interrupted() || rows == 0) {
            return "stopped";
        }
        service.payOrThrow(id + 2, epoch);
        return "done";
    }

    void optionalNextStep(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (strict && rows > 0) {
            service.payOrThrow(id + 2, epoch);
        }
    }

    boolean givesUpEarly(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (Thread.interrupted()) {
            return false;
        }
        return rows == 1;
    }

    void throwsEarly(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (mode < 0) {
            throw new IllegalArgumentException();
        }
        require(rows);
    }

    void nullOrZero(long id, @FencingEpoch long epoch) {
        Integer rows = tx.execute(status -> invoices.pay(id, epoch));
        if (rows != null && rows == 0) {
            throw new IllegalStateException("superseded");
        }
    }

    void tooManyThenNone(long id, @FencingEpoch long epoch) {
        int rows = invoices.pay(id, epoch);
        if (rows > 1) {
            throw new IllegalArgumentException();
        }
        if (rows == 0) {
            return;
        }
        service.payOrThrow(id + 2, epoch);
    }

    void drainsTwoTables(long id, @FencingEpoch long epoch) {
        int rows;
        do {
            rows = invoices.pay(id, epoch) + invoices.pay(id + 1, epoch);
        } while (rows > 0);
    }

    void testedThenTotalled(long id, List<Long> ids, @FencingEpoch long epoch) {
        int total = 0;
        for (long each : ids) {
            int rows = invoices.pay(each, epoch);
            total += rows;
            require(rows);
        }
        if (total > 0) {
            service.payOrThrow(id + 2, epoch);
        }
    }

    void rethrowsIfStillOwner(long id, @FencingEpoch long epoch) {
        try {
            Thread.sleep(1);
        } catch (InterruptedException e) {
            if (invoices.cancel(id, epoch) == 1) {
                throw new IllegalStateException(e);
            }
        }
    }

    void retriesDeadlocks(long id, @FencingEpoch long epoch) {
        int rows = 0;
        for (int i = 0; i < 3; i++) {
            try {
                rows = invoices.pay(id, epoch);
                break;
            } catch (DataAccessException e) {
                log.warn("again");
            }
        }
        require(rows);
    }

    void retriesUntilDone(long id, @FencingEpoch long epoch) {
        int rows = 0;
        boolean done = false;
        while (!done) {
            try {
                rows = invoices.pay(id, epoch);
                done = true;
            } catch (DataAccessException e) {
                log.warn("again");
            }
        }
        require(rows);
    }

    void everyFuture(List<Long> ids, @FencingEpoch long epoch) {
        List<CompletableFuture<Integer>> all = new ArrayList<>();
        for (long each : ids) {
            all.add(CompletableFuture.supplyAsync(() -> invoices.pay(each, epoch)));
        }
        for (var future : all) {
            require(future.join());
        }
    }

    Mono<Void> monoFails(long id, @FencingEpoch long epoch) {
        return Mono.fromCallable(() -> invoices.pay(id, epoch)).flatMap(n -> n == 0 ? Mono.error(new IllegalStateException()) : Mono.just(n)).then();
    }

    Mono<Boolean> fluxTotalAgainstSize(List<Long> ids, @FencingEpoch long epoch) {
        return Flux.fromIterable(ids).map(each -> invoices.pay(each, epoch)).reduce(0, Integer::sum).map(n -> n == ids.size());
    }

    void assertion(long id, @FencingEpoch long epoch) {
        Assert.state(invoices.pay(id, epoch) == 1, "superseded");
        service.payOrThrow(id + 2, epoch);
    }

    boolean allInLoop(List<Long> ids, @FencingEpoch long epoch) {
        boolean all = true;
        for (long each : ids) {
            all &= service.tryPay(each, epoch);
        }
        return all;
    }

    void flagEndsTheLoop(List<Long> ids, @FencingEpoch long epoch) {
        boolean owned = true;
        for (int i = 0; i < ids.size() && owned; i++) {
            owned = service.tryPay(ids.get(i), epoch);
        }
    }

    void successReturnsEarly(long id, @FencingEpoch long epoch) {
        if (invoices.pay(id, epoch) == 1) {
            return;
        }
        throw new IllegalStateException();
    }

    void drainsWithFlag(long id, @FencingEpoch long epoch) {
        boolean more = true;
        while (more) {
            more = invoices.pay(id, epoch) + invoices.pay(id + 1, epoch) > 0;
        }
    }

    void drainsWithBreak(List<Long> ids, @FencingEpoch long epoch) {
        while (true) {
            int total = 0;
            for (long each : ids) {
                total += invoices.pay(each, epoch);
            }
            if (total == 0) {
                break;
            }
        }
    }

    void drainsFullPages(long id, @FencingEpoch long epoch) {
        int rows;
        do {
            rows = invoices.pay(id, epoch);
        } while (rows == mode);
        service.payOrThrow(id + 2, epoch);
    }

    void stopsAtPartialPage(long id, @FencingEpoch long epoch) {
        while (true) {
            int rows = invoices.pay(id, epoch);
            if (rows != mode) {
                break;
            }
        }
        service.payOrThrow(id + 2, epoch);
    }

    void flagAndBreak(long id, List<Long> ids, @FencingEpoch long epoch) {
        boolean lost = false;
        for (long each : ids) {
            if (invoices.pay(each, epoch) == 0) {
                lost = true;
                break;
            }
        }
        if (!lost) {
            service.payOrThrow(id + 2, epoch);
        }
    }

    void countAndBreak(long id, List<Long> ids, @FencingEpoch long epoch) {
        int done = 0;
        for (long each : ids) {
            if (invoices.pay(each, epoch) == 0) {
                break;
            }
            done++;
        }
        if (done == ids.size()) {
            service.payOrThrow(id + 2, epoch);
        }
    }

    void fallbackAfterALoop(long id, List<Long> ids, @FencingEpoch long epoch) {
        if (invoices.pay(id, epoch) > 0) {
            for (long each : ids) {
                log.info("{}", each);
            }
        } else {
            require(invoices.cancel(id, epoch));
        }
    }

    void failsAfterRecordingIt(long id, boolean invalid, @FencingEpoch long epoch) {
        if (invalid) {
            if (invoices.cancel(id, epoch) > 0) {
                throw new IllegalArgumentException("invalid invoice");
            }
            return;
        }
        require(invoices.pay(id, epoch));
    }

    boolean anyChanged(long id, @FencingEpoch long epoch) {
        return invoices.pay(id, epoch) + invoices.cancel(id + 1, epoch) > 0;
    }

    void repeatsAHelperUntilNothingIsLeft(long id, @FencingEpoch long epoch) {
        while (anyChanged(id, epoch)) {
            log.info("again");
        }
    }
}
