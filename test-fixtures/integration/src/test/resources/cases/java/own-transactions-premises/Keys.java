package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.namedparam.BeanPropertySqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The checked row must be that of the job whose values are written. */
class Keys {
    record Batch(List<Long> ids, @FencingEpoch UUID ticket) {}

    record Order(long id, long job, @FencingEpoch long epoch) {}

    static class Claims extends Worker {
        @ClaimStatement public List<Order> all() {
            return jdbc.query("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING *", (row, n) -> new Order(row.getLong("order_id"), row.getLong("id"), row.getLong("lease_epoch")));
        }

        @ClaimStatement public long one(long id) {
            return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch", Long.class, id);
        }
    }

    static class KeyPassedApart extends Worker {
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        public void run(Job job) {
            long id = job.id();
            pass(job.epoch(), id);
        }

        void pass(@FencingEpoch long epoch, long id) {
            store.bill(id, epoch);
        }
    }

    static class WrongOtherFieldPassedApart extends Worker {
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        public void run(Job job) {
            // expect: UnfencedWrite
            pass(job.epoch(), job.amount());
        }

        void pass(@FencingEpoch long epoch, long id) {
            store.bill(id, epoch);
        }
    }

    static class KeyThatWasClaimed extends Worker {
        @Autowired Claims claims;
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        record Due(long id) {}

        public void run(List<Due> all) {
            for (Due due : all) {
                store.bill(due.id(), claims.one(due.id()));
            }
        }
    }

    static class WrongKeyThatWasNotClaimed extends Worker {
        @Autowired Claims claims;
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        public void run(long id, long other) {
            // expect: UnfencedWrite
            store.bill(other, claims.one(id));
        }
    }

    static class FieldOfKeyColumn extends Worker {
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        public void run(Order order) {
            store.bill(order.job(), order.epoch());
        }
    }

    static class WrongFieldNamedLikeKey extends Worker {
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        public void run(Order order) {
            // expect: UnfencedWrite
            store.bill(order.id(), order.epoch());
        }
    }

    static class CopyOfJob extends Worker {
        public void run(Job job) {
            bill(new Job(job.id(), job.epoch(), 1));
        }

        void bill(Job job) {
            tx.executeWithoutResult(status -> {
                queue.lock(job);
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }
    }

    static class WrongCopyWithOtherKey extends Worker {
        public void run(Job job) {
            // expect: UnfencedWrite
            bill(new Job(job.amount(), job.epoch(), job.id()));
        }

        void bill(Job job) {
            tx.executeWithoutResult(status -> {
                queue.lock(job);
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }
    }

    static class BoundFromRecord extends Worker {
        @Autowired JdbcClient client;

        @Transactional public void run(Job job) {
            if (client.sql("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'").paramSource(job).update() == 1) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }

    static class BoundFromProperties extends Worker {
        @Autowired NamedParameterJdbcTemplate named;

        @Transactional public void run(Job job) {
            if (named.update("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'", new BeanPropertySqlParameterSource(job)) == 1) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }

    static class WrongBoundFromOtherField extends Worker {
        @Autowired JdbcClient client;

        @Transactional public void run(Job job) {
            if (client.sql("UPDATE jobs SET status = 'done' WHERE id = :amount AND lease_epoch = :epoch AND status = 'claimed'").paramSource(job).update() == 1) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }

    static class WrongBoundFromOtherJob extends Worker {
        @Autowired JdbcClient client;

        @Transactional public void run(Job job, Job other) {
            if (client.sql("UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch AND status = 'claimed'").paramSource(other).update() == 1) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }

    static class EachRowOfBatch extends Worker {
        @Transactional public void run(Batch batch) {
            batch.ids().forEach(id -> {
                jdbc.queryForObject("SELECT id FROM tasks WHERE id = ? AND ticket = ? FOR UPDATE", Long.class, id, batch.ticket());
                jdbc.update(Queue.BILL, 1, id);
            });
        }
    }

    static class EachRowInOwnTransaction extends Worker {
        public void run(Batch batch) {
            for (long id : batch.ids()) {
                bill(batch, id);
            }
        }

        void bill(Batch batch, long id) {
            tx.executeWithoutResult(status -> {
                jdbc.queryForObject("SELECT id FROM tasks WHERE id = ? AND ticket = ? FOR UPDATE", Long.class, id, batch.ticket());
                jdbc.update(Queue.BILL, 1, id);
            });
        }
    }

    static class WrongFirstRowOfBatch extends Worker {
        @Transactional public void run(Batch batch) {
            long id = batch.ids().iterator().next();
            jdbc.queryForObject("SELECT id FROM tasks WHERE id = ? AND ticket = ? FOR UPDATE", Long.class, id, batch.ticket());
            for (long each : batch.ids()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, 1, each);
            }
        }
    }

    static class WrongTotalInBean extends Worker {
        long total;

        @Transactional public void run(Job job) {
            total += job.amount();
            queue.lock(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, total, job.id());
            total = 0;
        }
    }

    static class WrongBufferInOtherBean extends Worker {
        @Autowired Lines lines;

        @Transactional public void run(Job job) {
            lines.keep(job.id());
            queue.lock(job);
            for (long id : lines.drain()) {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), id);
            }
        }

        @Service static class Lines {
            private final List<Long> ids = new ArrayList<>();

            public void keep(long id) {
                ids.add(id);
            }

            public List<Long> drain() {
                List<Long> all = List.copyOf(ids);
                ids.clear();
                return all;
            }
        }
    }

    static class WrongSumsInMap extends Worker {
        final Map<String, Long> sums = new HashMap<>();

        @Transactional public void run(Job job) {
            sums.merge("all", job.amount(), Long::sum);
            queue.lock(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, sums.get("all"), job.id());
        }
    }

    static class TimerAndClock extends Worker {
        long spent;
        long last;

        @Transactional public void run(Job job) {
            queue.lock(job);
            jdbc.update(Queue.BILL, price(job.amount()), job.id());
        }
        long price(long amount) {
            long now = System.nanoTime();
            last = now;
            spent += amount;
            return amount + last;
        }
    }

    static class ClaimedInHelper extends Worker {
        @Autowired Claims claims;
        @Autowired Store store;

        static class Store extends Worker {
            @Transactional public void bill(long id, @FencingEpoch long epoch) {
                jdbc.queryForObject(Queue.LOCK, Long.class, id, epoch);
                jdbc.update(Queue.BILL, 1, id);
            }
        }

        public void run(long id) {
            store.bill(id, begin(id));
        }
        long begin(long id) {
            return claims.one(id);
        }
    }

    static class LocalBuffer extends Worker {
        @Transactional public void run(Job job) {
            List<Long> ids = new ArrayList<>();
            ids.add(job.id());
            queue.lock(job);
            ids.forEach(id -> jdbc.update(Queue.BILL, 1, id));
        }
    }

    static class CacheAndCounter extends Worker {
        final Map<Long, Long> rates = new HashMap<>();
        long billed;

        @Transactional public void run(Job job) {
            queue.lock(job);
            jdbc.update(Queue.BILL, rates.computeIfAbsent(job.amount(), amount -> amount * 2), job.id());
            billed += job.amount();
        }
    }
}
