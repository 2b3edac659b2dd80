package com.example.billing;

import dev.fencing.annotations.FencedJob;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.FencedTransactions;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

class Billing {
    FencedJobs jobs;
    FencedTransactions transactions;
    TransactionTemplate template;
    Invoices invoices;
    Starter starter;
    Executor executor;

    static class Invoices {
        @FencedJob(value = "invoice-#{#id}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
        public void send(long id) {}

        @Async
        @FencedJob(value = "digest", transactions = FencedJob.Transactions.ONE)
        public void digest() {}
    }

    static class Starter {
        Invoices invoices;

        public void plain() {
            invoices.send(1);
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void suspending() {
            invoices.send(1);
        }
    }

    // expect: none
    public void outside() {
        jobs.runIfFree("a", tx -> {});
        jobs.executeFencedIfFree("b", execution -> transactions.runInTransaction(execution, tx -> {}));
        invoices.send(1);
    }

    // expect: JobInTransaction
    @Transactional
    public void annotated() {
        jobs.runIfFree("a", tx -> {});
    }

    // expect: JobInTransaction
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void inALoop(List<Long> ids) {
        ids.forEach(invoices::send);
    }

    // expect: JobInTransaction
    @Transactional(readOnly = true)
    public void indirectly() {
        starter.plain();
    }

    // expect: none
    @Transactional
    public void elsewhere() {
        starter.suspending();
        invoices.digest();
        executor.execute(() -> invoices.send(1));
    }

    // expect: JobInTransaction
    public void inTemplate() {
        template.executeWithoutResult(status -> invoices.send(1));
    }

    // expect: JobInTransaction
    public void inCallback() {
        jobs.runIfFree("a", tx -> invoices.send(1));
    }

    // expect: JobInTransaction
    @FencedJob(value = "all", transactions = FencedJob.Transactions.ONE)
    public void inJob() {
        invoices.send(1);
    }

    @Transactional
    static class Service {
        FencedJobs jobs;

        // expect: JobInTransaction
        public void nightly() {
            begin();
        }

        private void begin() {
            jobs.executeFencedIfFree("nightly", execution -> {});
        }

        // expect: none
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void weekly() {
            begin();
        }
    }
}
