package com.example.files;

import dev.fencing.annotations.FencedJob;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

public class Batches {

    static class Templates {
        @Bean
        TransactionTemplate template(PlatformTransactionManager manager) {
            return new TransactionTemplate(manager);
        }

        @Bean
        TransactionTemplate audit(PlatformTransactionManager manager) {
            TransactionTemplate template = new TransactionTemplate(manager);
            template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            return template;
        }
    }

    private final PlatformTransactionManager manager;
    private final TransactionTemplate template;
    private final TransactionTemplate audit;
    private final TransactionTemplate reading;

    Batches(PlatformTransactionManager manager, TransactionTemplate template, TransactionTemplate audit) {
        this.manager = manager;
        this.template = template;
        this.audit = audit;
        this.reading = new TransactionTemplate(manager);
        this.reading.setReadOnly(true);
    }

    private void inTransaction(Runnable work) {
        template.executeWithoutResult(status -> work.run());
    }

    private void forEachPage(Consumer<Integer> work) {
        for (int page = 0; page < 10; page++) {
            work.accept(page);
        }
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void anInjectedTemplate() {
        boolean more;
        do {
            more = template.execute(status -> false);
        } while (more);
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void aNewTemplate(List<Long> ids) {
        ids.forEach(id -> new TransactionTemplate(manager).executeWithoutResult(status -> {}));
    }

    // expect: MergedTransactions
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void helpersForTheLoopAndTheTransaction() {
        forEachPage(page -> inTransaction(() -> {}));
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void templatesThatDoNotJoinOrOnlyRead(List<Long> ids) {
        TransactionTemplate local = new TransactionTemplate(manager);
        local.setPropagationBehaviorName("PROPAGATION_REQUIRES_NEW");
        for (long id : ids) {
            audit.executeWithoutResult(status -> inTransaction(() -> {}));
            local.executeWithoutResult(status -> {});
            reading.execute(status -> id);
        }
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void theLoopIsInOneTransactionAnyway(List<Long> ids) {
        template.executeWithoutResult(status -> ids.forEach(id -> inTransaction(() -> {})));
        inTransaction(() -> ids.forEach(id -> inTransaction(() -> {})));
    }
}
