package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.BeanPropertySqlParameterSource;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

class Holders {

    private StockDao dao;
    private JdbcTemplate jdbc;
    private JdbcClient client;
    private NamedParameterJdbcTemplate named;
    private TransactionTemplate tx;
    private Clock clock;
    private ExecutorService pool;

    record Job(long id, @FencingEpoch long epoch) {}

    record Key(long id, long epoch) {
        Key {
            Objects.checkIndex(id, 100);
        }

        MapSqlParameterSource values() {
            return new MapSqlParameterSource("id", id).addValue("epoch", epoch);
        }
    }

    record Bumped(long id, long epoch) {
        Bumped {
            epoch++;
        }
    }

    static final class Request {
        private final long epoch;

        private Request(Draft draft) {
            this.epoch = draft.epoch;
        }

        static Draft builder() {
            return new Draft();
        }

        public long getEpoch() {
            return epoch;
        }
    }

    static final class Draft {
        private long epoch;

        Draft epoch(long value) {
            this.epoch = value;
            return this;
        }

        Request build() {
            return new Request(this);
        }
    }

    static class Lease {
        private final long epoch;

        Lease(@FencingEpoch long epoch) {
            this.epoch = epoch;
        }

        long epoch() {
            return epoch;
        }
    }

    static class LongLease extends Lease {
        LongLease(@FencingEpoch long epoch) {
            super(epoch);
        }
    }

    static class Grant {
        private final long epoch;

        Grant(@FencingEpoch long epoch) {
            this.epoch = epoch;
        }

        long epoch() {
            return epoch;
        }
    }

    static class ForcedGrant extends Grant {
        ForcedGrant(@FencingEpoch long epoch) {
            super(epoch);
        }

        @Override
        long epoch() {
            return Long.MAX_VALUE;
        }
    }

    interface Work {
        long epoch();

        long id();
    }

    record Restock(long id, FencingToken token) implements Work {
        @Override
        public long epoch() {
            return token.epoch();
        }
    }

    record Recount(long id, @FencingEpoch long epoch) implements Work {}

    interface Step {
        int run(long id, @FencingEpoch long epoch);
    }

    // expect: none
    int ofBuilder(@FencingEpoch long epoch) {
        return dao.remove(1, Request.builder().epoch(epoch).build().getEpoch());
    }

    // expect: none
    int ofSubclass(@FencingEpoch long epoch) {
        return dao.remove(1, new LongLease(epoch).epoch());
    }

    // expect: EpochNotFromClaim
    int ofOverriddenGetter(Grant grant) {
        return dao.remove(1, grant.epoch());
    }

    // expect: none
    int ofInterface(Work work) {
        return dao.remove(work.id(), work.epoch());
    }

    // expect: UnverifiableEpoch
    int ofCompactConstructor(@FencingEpoch long epoch) {
        return dao.remove(1, new Bumped(1, epoch).epoch());
    }

    // expect: none
    @FencedWrite("stock")
    int ofOwnValues(@FencingEpoch long epoch) {
        return named.update(
                "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch",
                new Key(1, epoch).values());
    }

    // expect: none
    Step asStep() {
        return dao::remove;
    }

    // expect: UnverifiableEpoch
    List<Step> asSteps() {
        return List.of(dao::remove);
    }

    // expect: none
    int assignedStep(boolean soft, @FencingEpoch long epoch) {
        Step step;
        step = soft ? (id, e) -> dao.store(id, 0, e) : dao::remove;
        return step.run(1, epoch);
    }

    // expect: none
    int captured(Job job) {
        long epoch = job.epoch();
        return tx.execute(status -> dao.remove(job.id(), epoch));
    }

    // expect: none
    int boxed(Job job) {
        Long epoch = job.epoch();
        return dao.remove(1, Objects.requireNonNull(epoch).longValue());
    }

    // expect: EpochNotFromClaim
    int narrowed(@FencingEpoch long epoch) {
        return dao.remove(1, -epoch);
    }

    // expect: EpochNotFromClaim
    int cachedInArray(@FencingEpoch long epoch) {
        long[] current = {epoch};
        Runnable refresh = () -> current[0] = clock.millis();
        refresh.run();
        return dao.remove(1, current[0]);
    }

    // expect: EpochNotFromClaim
    int cachedAtomically(@FencingEpoch long epoch) {
        AtomicLong current = new AtomicLong(epoch);
        current.incrementAndGet();
        return dao.remove(1, current.get());
    }

    // expect: EpochNotFromClaim
    int reassigned(@FencingEpoch long epoch) {
        if (epoch == 0) {
            epoch = clock.millis();
        }
        return dao.remove(1, epoch);
    }

    // expect: EpochNotFromClaim
    int fallbackOptional(@FencingEpoch long epoch) {
        return dao.remove(1, Optional.of(epoch).or(() -> Optional.of(clock.millis())).get());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("stock")
    int reboundByCallback(
            Connection c, Consumer<PreparedStatement> customizer, @FencingEpoch long epoch)
            throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            customizer.accept(s);
            return s.executeUpdate();
        }
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int[] batchWithClock(List<Long> ids, @FencingEpoch long epoch) {
        return jdbc.batchUpdate(
                "DELETE FROM stock WHERE id = ? AND writer_epoch < ?",
                ids.stream()
                        .map(id -> new Object[] {id, id > 0 ? epoch : clock.millis()})
                        .toList());
    }

    // expect: none
    @FencedWrite("stock")
    int[][] batchOfJobs(List<Job> jobs) {
        return jdbc.batchUpdate(
                "DELETE FROM stock WHERE id = ? AND writer_epoch < ?",
                jobs,
                100,
                (s, job) -> {
                    s.setLong(1, job.id());
                    s.setLong(2, job.epoch());
                });
    }

    // expect: none
    @FencedWrite("stock")
    int[] batchOfRecords(List<Long> ids, @FencingEpoch long epoch) {
        return named.batchUpdate(
                "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch",
                ids.stream()
                        .map(id -> new BeanPropertySqlParameterSource(new Key(id, epoch)))
                        .toArray(BeanPropertySqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("stock")
    int nestedProperty(Restock restock) {
        return client.sql("DELETE FROM stock WHERE writer_epoch < :token.epoch")
                .paramSource(restock)
                .update();
    }

    // expect: none
    @FencedWrite("stock")
    int typed(long id, @FencingEpoch long epoch) {
        return jdbc.update(
                "DELETE FROM stock WHERE id = ? AND writer_epoch < ?",
                new Object[] {id, epoch},
                new int[] {java.sql.Types.BIGINT, java.sql.Types.BIGINT});
    }

    // expect: none
    @FencedWrite("stock")
    int creator(long id, @FencingEpoch long epoch) {
        return jdbc.update(
                c -> {
                    var s =
                            c.prepareStatement(
                                    "DELETE FROM stock WHERE id = ? AND writer_epoch < ?");
                    s.setLong(1, id);
                    s.setLong(2, epoch);
                    return s;
                });
    }

    // expect: FencedResultIgnored
    @FencedWrite("stock")
    void creatorDropped(long id, @FencingEpoch long epoch) {
        jdbc.update(
                c -> {
                    var s =
                            c.prepareStatement(
                                    "DELETE FROM stock WHERE id = ? AND writer_epoch < ?");
                    s.setLong(1, id);
                    s.setLong(2, epoch);
                    return s;
                });
    }

    // expect: FencedResultIgnored
    @FencedWrite("stock")
    void countOnlyFetched(Connection c, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            s.setLong(1, 1);
            s.setLong(2, epoch);
            s.execute();
            int rows = s.getUpdateCount();
            System.out.println(rows);
        }
    }

    // expect: none
    @FencedWrite("stock")
    boolean countFetched(Connection c, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            s.setLong(1, 1);
            s.setLong(2, epoch);
            s.execute();
            return s.getUpdateCount() == 1;
        }
    }

    // expect: none
    void jobsInPool(List<Job> jobs) {
        for (Job job : jobs) {
            pool.execute(
                    () -> {
                        try {
                            dao.removeOrThrow(job.id(), job.epoch());
                        } catch (IllegalStateException e) {
                            System.err.println(e);
                        }
                    });
        }
    }

    static class Worker {
        private final StockDao dao;
        private final long epoch;

        Worker(StockDao dao, @FencingEpoch long epoch) {
            this.dao = dao;
            this.epoch = epoch;
        }

        boolean run(long id) {
            return dao.remove(id, epoch) == 1;
        }
    }

    // expect: FencedResultIgnored
    void workerDropped(@FencingEpoch long epoch) {
        new Worker(dao, epoch).run(1);
    }

    record Batch(String name, Job job) {}

    boolean process(Batch batch) {
        return dao.remove(1, batch.job().epoch()) == 1;
    }

    // expect: FencedResultIgnored
    void nestedJobDropped(Batch batch) {
        process(batch);
    }

    boolean perform(Work work) {
        return dao.remove(1, work.epoch()) == 1;
    }

    // expect: FencedResultIgnored
    void interfaceDropped(Work work) {
        perform(work);
    }

    // expect: FencedResultIgnored
    @FencedWrite("stock")
    boolean flagInsteadOfCount(Connection c, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE writer_epoch < ?")) {
            s.setLong(1, epoch);
            return !s.execute();
        }
    }
}
