import dev.fencing.annotations.FencedJob;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

class Payments {

    interface Later {
        @Async
        void run();
    }

    @Async
    interface AllLater {
        void run();
    }

    interface Now {
        void run();
    }

    static class Recount implements Later {
        @FencedJob(value = "recount", transactions = FencedJob.Transactions.ONE)
        public void run() {}
    }

    static class Restock implements AllLater {
        @FencedJob(value = "restock", transactions = FencedJob.Transactions.ONE)
        public void run() {}
    }

    static class Refund implements Now {
        @FencedJob(value = "refund", transactions = FencedJob.Transactions.ONE)
        public void run() {}
    }

    Later later;
    AllLater allLater;
    Now now;

    @TransactionalEventListener
    public void onPaid(String order) {
        // expect: none
        later.run();
        allLater.run();

        // expect: JobInTransaction
        now.run();
    }

    @Transactional
    public void pay() {
        // expect: none
        later.run();

        // expect: JobInTransaction
        now.run();
    }
}
