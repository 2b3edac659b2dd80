package com.example.depot;

import dev.fencing.annotations.FencedJob;
import java.util.concurrent.Executor;
import org.springframework.batch.core.Step;
import org.springframework.batch.core.StepContribution;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.scope.context.ChunkContext;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.core.step.tasklet.Tasklet;
import org.springframework.batch.item.Chunk;
import org.springframework.batch.item.ItemProcessor;
import org.springframework.batch.item.ItemWriter;
import org.springframework.batch.repeat.RepeatStatus;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

public class Steps {

    public static class Labels {
        @FencedJob(value = "label-#{#id}", transactions = FencedJob.Transactions.ONE, ifTaken = FencedJob.IfTaken.SKIP)
        public void print(long id) {}

        @FencedJob(value = "labels", transactions = FencedJob.Transactions.EACH)
        public void printAll() {}

        @FencedJob(value = "sheet", transactions = FencedJob.Transactions.ONE)
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void printSheet() {}
    }

    public static class Writer implements ItemWriter<Long> {
        Labels labels;

        // expect: JobInTransaction
        @Override
        public void write(Chunk<? extends Long> ids) {
            ids.forEach(this::print);
        }

        private void print(long id) {
            labels.print(id);
        }

        // No step calls this method.
        // expect: none
        public void reprint(long id) {
            labels.print(id);
        }
    }

    public static class Suspending implements Tasklet {
        Labels labels;

        // expect: none
        @Override
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public RepeatStatus execute(StepContribution step, ChunkContext chunk) {
            labels.printAll();
            return RepeatStatus.FINISHED;
        }
    }

    Labels labels;
    Executor executor;

    // expect: JobInTransaction
    Step passedToABuilder(JobRepository repository, PlatformTransactionManager manager) {
        return new StepBuilder("labels", repository)
                .tasklet((step, chunk) -> {
                    labels.printAll();
                    return RepeatStatus.FINISHED;
                }, manager)
                .build();
    }

    // expect: JobInTransaction
    ItemProcessor<Long, Long> returned() {
        return id -> {
            labels.print(id);
            return id;
        };
    }

    // expect: none
    Tasklet onAnotherThread() {
        return (step, chunk) -> {
            executor.execute(() -> labels.print(1));
            return RepeatStatus.FINISHED;
        };
    }

    // A job that keeps its own transactions must start outside one too.
    // expect: JobInTransaction
    @Transactional
    public void eachInATransaction() {
        labels.printAll();
    }

    // The job suspends its caller's transaction.
    // expect: none
    @Transactional
    public void aJobThatRequiresANewTransaction() {
        labels.printSheet();
    }

    // No transaction is open between those of the outer job.
    // expect: none
    @FencedJob(value = "outer", transactions = FencedJob.Transactions.EACH)
    public void inAJobWithoutATransaction() {
        labels.print(1);
    }

    // expect: JobInTransaction
    @FencedJob(value = "outer", transactions = FencedJob.Transactions.EACH)
    @Transactional
    public void inAJobWithItsOwnTransaction() {
        labels.print(1);
    }

    // expect: none
    public void eachOutsideATransaction() {
        labels.printAll();
    }
}
