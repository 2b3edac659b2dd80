package shop;

import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class Boundaries {

    interface Port {
        @jakarta.transaction.Transactional
        void inherited(Job job);
    }

    @Service
    static class Store implements Port {
        @Autowired Jobs jobs;
        @Autowired JdbcClient client;

        // expect: UnfencedWrite
        @Override
        public void inherited(Job job) {
            if (jobs.lock(job)) jobs.bill(job.id());
        }

        // expect: UnfencedWrite
        @Transactional
        public JdbcClient.MappedQuerySpec<Long> leftToCaller(Job job) {
            if (!jobs.lock(job)) throw new Lost();
            return client.sql("DELETE FROM invoice WHERE id = ? RETURNING id").param(job.id()).query(Long.class);
        }

        @Transactional
        public void inListener(Job job) {
            jobs.bill(job.id());
            if (!jobs.finish(job)) throw new Lost();
        }

        // expect: UnfencedWrite
        @Transactional
        public void inSynchronization(Job job) {
            jobs.bill(job.id());
            if (!jobs.finish(job)) throw new Lost();
        }

        @Transactional
        public void onOtherThread(Job job) {
            jobs.bill(job.id());
            if (!jobs.finish(job)) throw new Lost();
        }

        @Transactional
        public void checkFirst(Job job) {
            if (jobs.lock(job)) jobs.bill(job.id());
        }
    }

    @Service
    static class Starter {
        @Autowired Store store;
        @Autowired Executor executor;

        @TransactionalEventListener
        public void claimed(Job job) {
            store.checkFirst(job);
            // expect: UnfencedWrite
            store.inListener(job);

            executor.execute(() -> store.onOtherThread(job));
        }

        public void start(Job job) {
            later(() -> store.inSynchronization(job));
        }

        static void later(Runnable task) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    task.run();
                }
            });
        }
    }
}
