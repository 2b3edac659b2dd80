package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.NonJobWriter;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** A finding stands where the missing step belongs. */
class Callers {

    static class Poller extends Worker {
        @Autowired Store store;

        @ClaimStatement
        List<Job> claim() {
            return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch", (row, number) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 1));
        }

        Job find(long id) {
            return jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", (row, number) -> new Job(id, row.getLong(1), 1), id);
        }

        @Scheduled(fixedDelay = 1000)
        public void poll() {
            for (Job job : claim()) {
                store.checked(job);
                store.forgotten(job);
                // expect: FencedResultIgnored
                store.returnsFalse(job);

                store.callsItself(job);
                tx.executeWithoutResult(status -> store.needsTransaction(job));
                // expect: UnfencedWrite
                store.needsTransaction(job);

                // expect: UnfencedWrite
                new Store().checked(job);

                // expect: EpochNotFromClaim, UnfencedWrite
                store.checked(find(job.id()));

                store.locks(job);
                // expect: EpochNotFromClaim
                store.locks(find(job.id()));

            }
        }
    }

    static class Store extends Worker {
        @Autowired Invoices invoices;

        @Transactional
        public void checked(Job job) {
            queue.lock(job);
            invoices.add(job.id(), job.amount());
        }

        @Transactional
        public void forgotten(Job job) {
            // expect: UnfencedWrite
            invoices.add(job.id(), job.amount());

        }

        @Transactional
        public boolean returnsFalse(Job job) {
            // expect: UnfencedWrite
            invoices.add(job.id(), job.amount());

            return queue.holds(job);
        }

        @Transactional
        public void locks(Job job) {
            queue.lock(job);
        }

        public void callsItself(Job job) {
            // expect: UnfencedWrite
            checked(job);

        }

        public void needsTransaction(Job job) {
            queue.lock(job);
            invoices.add(job.id(), job.amount());
        }

        @NonJobWriter(tables = "invoice", reason = "serves a request")
        public void correct(long id) {
            invoices.add(id, 1);
        }
    }
}
