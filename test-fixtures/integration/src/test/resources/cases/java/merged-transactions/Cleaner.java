package com.example.files;

import dev.fencing.annotations.FencedJob;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

public class Cleaner {

    public static class Uploads {
        Uploads self;

        @Transactional
        public int purge(long id) {
            return 0;
        }

        @Transactional
        public List<Long> expire() {
            return List.of();
        }

        @Transactional(propagation = Propagation.NESTED)
        public void nested(long id) {}

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void separate(long id) {
            self.purge(id);
        }

        @Transactional(readOnly = true)
        public void inspect(long id) {}

        @Transactional("archiveTransactionManager")
        public void archive(long id) {}

        @Async
        @Transactional
        public void later(long id) {}

        public void one(long id) {
            self.purge(id);
        }

        public void all(List<Long> ids) {
            ids.forEach(this::one);
        }

        public void withoutProxy(List<Long> ids) {
            ids.forEach(this::purge);
        }

        @Transactional
        public void allAtOnce(List<Long> ids) {
            all(ids);
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void suspended(List<Long> ids) {
            all(ids);
        }
    }

    @Transactional
    public static class Quotas {
        public void release(long id) {}

        public long getSize(long id) {
            return 0;
        }
    }

    Uploads uploads;
    Quotas quotas;
    Executor executor;

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void aLoop(List<Long> ids) {
        for (long id : ids) {
            uploads.purge(id);
        }
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void theConditionOfALoop() {
        while (uploads.purge(100) > 0) {}
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void aStream(List<Long> ids) {
        ids.stream().map(uploads::purge).toList();
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void inACallee(List<Long> ids) {
        uploads.all(ids);
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void savepoints(List<Long> ids) {
        ids.forEach(uploads::nested);
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void aTransactionalClass(List<Long> ids) {
        ids.forEach(id -> quotas.release(id));
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.EACH)
    public void each(List<Long> ids) {
        uploads.all(ids);
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    @Transactional
    public void oneTransactionAnyway(List<Long> ids) {
        uploads.all(ids);
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void noneOfTheseIsMerged(List<Long> ids) {
        for (long id : ids) {
            uploads.separate(id);
            uploads.inspect(id);
            uploads.archive(id);
            uploads.later(id);
            quotas.getSize(id);
            executor.execute(() -> uploads.purge(id));
        }
        uploads.withoutProxy(ids);
        uploads.suspended(ids);
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void noTransactionIsRepeated(List<Long> ids, Optional<Long> last) {
        uploads.allAtOnce(ids);
        last.ifPresent(uploads::purge);
        for (long id : uploads.expire()) {
            System.out.println(id);
        }
    }
}
