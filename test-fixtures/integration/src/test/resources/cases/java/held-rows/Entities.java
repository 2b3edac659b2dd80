package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

/** The entity that a claim check has returned and locked may be changed. */
class Entities {
    @Entity(name = "Row") @Table(name = "jobs") static class Row {
        @Id Long id;
        String status;
        String worker;
        long leaseEpoch;
        int steps;
        @jakarta.persistence.ManyToOne Row parent;

        void finishParent() {
            parent.finish();
        }

        void finish() {
            status = "done";
            worker = null;
        }

        void restart() {
            steps = 0;
            leaseEpoch = 0;
        }
    }

    interface Rows extends JpaRepository<Row, Long> {
        @Lock(LockModeType.PESSIMISTIC_WRITE) @Query("SELECT r FROM Row r WHERE r.id = :id AND r.leaseEpoch = :epoch AND r.status = 'claimed'") Optional<Row> held(long id, @FencingEpoch long epoch);
    }

    static class Finished extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            rows.held(job.id(), job.epoch()).orElseThrow().finish();
        }
    }

    static class ChangedAndSaved extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            Row row = rows.held(job.id(), job.epoch()).orElseThrow();
            row.steps++;
            rows.save(row);
        }
    }

    static class ChangedIfPresent extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            rows.held(job.id(), job.epoch()).ifPresent(row -> row.finish());
        }
    }

    static class ChangedByReference extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            rows.held(job.id(), job.epoch()).ifPresent(Row::finish);
        }
    }

    static class LoadedAfterCheck extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            queue.lock(job);
            rows.findById(job.id()).orElseThrow().finish();
        }
    }

    static class KeyOfLoadedEntity extends Worker {
        @Autowired Rows rows;

        public void run(long id, @FencingEpoch long epoch) {
            bill(rows.findById(id).orElseThrow().id, epoch);
        }

        void bill(long id, @FencingEpoch long epoch) {
            tx.executeWithoutResult(status -> {
                rows.held(id, epoch).orElseThrow();
                jdbc.update(Queue.BILL, 1, id);
            });
        }
    }

    static class WrongKeyOfOtherEntity extends Worker {
        @Autowired Rows rows;

        public void run(Job job) {
            // expect: UnfencedWrite
            bill(rows.findById(job.amount()).orElseThrow().id, job.epoch());
        }

        void bill(long id, @FencingEpoch long epoch) {
            tx.executeWithoutResult(status -> {
                rows.held(id, epoch).orElseThrow();
                jdbc.update(Queue.BILL, 1, id);
            });
        }
    }

    static class ClaimedInEarlierTransaction extends Worker {
        @Autowired Rows rows;
        @Autowired WithClaim.Claims claims;

        public void run(long id) {
            for (Job job : claims.claim(id)) {
                tx.executeWithoutResult(status -> rows.held(job.id(), job.epoch()).orElseThrow().finish());
            }
        }
    }

    static class WrongOtherEntity extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            rows.held(job.id(), job.epoch()).orElseThrow();
            // expect: UnfencedAcknowledgement
            rows.findById(job.amount()).orElseThrow().finish();
        }
    }

    static class WrongParent extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id(), job.epoch()).orElseThrow().finishParent();
        }
    }

    static class WrongGeneratedMapping extends Worker {
        @Autowired Rows rows;

        interface Mapping {
            void copy(Job from, Row to);
        }
        Mapping mapping;

        @Transactional public void run(Job job) {
            Row row = rows.held(job.id(), job.epoch()).orElseThrow();
            mapping.copy(job, row);
            // expect: UnfencedAcknowledgement
            rows.save(row);
        }
    }

    static class WrongFallback extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id(), job.epoch()).orElseGet(() -> rows.getReferenceById(job.id())).finish();
        }
    }

    static class WrongLoadedBeforeClaim extends Worker {
        @Autowired Rows rows;
        @Autowired WithClaim.Claims claims;
        @Autowired Store store;

        @Transactional public void run(long id) {
            rows.findById(id);
            claims.claim(id).forEach(store::finish);
        }

        static class Store extends Worker {
            @Autowired Rows rows;

            @Transactional public void finish(Job job) {
                // expect: UnfencedAcknowledgement
                rows.held(job.id(), job.epoch()).orElseThrow().finish();
            }
        }
    }

    static class WrongDetachedCopy extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job, Row copy) {
            rows.held(job.id(), job.epoch()).orElseThrow().finish();
            // expect: UnfencedAcknowledgement
            rows.save(copy);
        }
    }

    static class WrongSavedInLaterTransaction extends Worker {
        @Autowired Rows rows;

        public void run(Job job) {
            Row row = tx.execute(status -> rows.held(job.id(), job.epoch()).orElseThrow());
            tx.executeWithoutResult(status -> {
                queue.lock(job);
                // expect: UnfencedAcknowledgement
                rows.save(row);
            });
        }
    }

    static class WrongLoweredEpoch extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id(), job.epoch()).orElseThrow().restart();
        }
    }

    static class WrongLoweredAfterSave extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            // expect: UnfencedAcknowledgement
            rows.save(rows.held(job.id(), job.epoch()).orElseThrow()).restart();
        }
    }

    static class WrongNewHolder extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job, String next) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id(), job.epoch()).orElseThrow().worker = next;
        }
    }

    static class WrongFlushUndoesNewEpoch extends Worker {
        @Autowired Rows rows;

        @Transactional public void run(Job job) {
            // expect: UnfencedAcknowledgement
            rows.held(job.id(), job.epoch()).orElseThrow().steps++;
            jdbc.update("UPDATE jobs SET status = 'pending', lease_epoch = lease_epoch + 1 WHERE id = ?", job.id());
        }
    }
}
