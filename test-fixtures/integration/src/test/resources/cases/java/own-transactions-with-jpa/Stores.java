package shop;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** JPA writes an entity when the transaction that has loaded it commits. */
class Stores {

    static class Billing extends Worker {
        @Autowired JobRows rows;
        @Autowired Invoices invoices;
        @Autowired EntityManager manager;
        @Autowired ApplicationEventPublisher events;

        record Billed(long id) {}

        @Transactional
        public void derivedLock(Job job) {
            rows.findByIdAndLeaseEpoch(job.id(), job.epoch()).orElseThrow(Lost::new);
            invoices.findById(job.id()).ifPresent(invoice -> invoice.setTotal(job.amount()));
            events.publishEvent(new Billed(job.id()));
        }

        @EventListener
        public void audit(Billed event) {
            jdbc.update("INSERT INTO audit (id) VALUES (?)", event.id());
        }

        @Transactional
        public void declaredLock(Job job) {
            if (Objects.nonNull(rows.lock(job.id(), job.epoch()))) {
                Invoice invoice = new Invoice();
                invoice.setTotal(job.amount());
                invoices.save(invoice);
            }
        }

        @Transactional
        public void finishLast(Job job) {
            manager.find(Invoice.class, job.id()).total = job.amount();
            if (rows.finish(job.id(), job.epoch()) == 0) {
                throw new Lost();
            }
        }

        @Transactional
        public void lockMode(Job job) {
            manager.createQuery("SELECT j FROM JobRow j WHERE j.id = :id AND j.leaseEpoch = :epoch", JobRow.class)
                    .setParameter("id", job.id())
                    .setParameter("epoch", job.epoch())
                    .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                    .getSingleResult();
            manager.remove(manager.find(Invoice.class, job.id()));
        }

        @Transactional
        public void noLock(Job job) {
            rows.readByIdAndLeaseEpoch(job.id(), job.epoch()).orElseThrow();
            // expect: UnfencedWrite
            invoices.deleteById(job.id());

        }

        @Transactional
        public void eitherColumn(Job job) {
            rows.findByIdOrLeaseEpoch(job.id(), job.epoch()).orElseThrow();
            // expect: UnfencedWrite
            invoices.deleteById(job.id());

        }

        @Transactional
        public void flushedAfterDeadlock(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            invoices.findById(job.id()).orElseThrow().setTotal(job.amount());

            try {
                jdbc.update("UPDATE counter SET n = n + 1");
            } catch (DataAccessException e) {
                return;
            }
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void loadedInside(Job job) {
            queue.lock(job);
            invoices.findById(job.id()).orElseThrow().setTotal(job.amount());
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void loadedByTheCaller(Job job, Invoice invoice) {
            queue.lock(job);
            // expect: UnfencedWrite
            invoice.setTotal(job.amount());

        }
    }
}
