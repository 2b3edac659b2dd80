package warehouse;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ibatis.annotations.Select;
import org.springframework.jdbc.core.JdbcTemplate;

class Claims {

    private JdbcTemplate jdbc;
    private StockDao dao;
    private final AtomicLong counter = new AtomicLong();

    record Claimed(long id, @FencingEpoch long epoch) {}

    interface Sequences {
        @Select("SELECT nextval('job_epoch')")
        long next();
    }

    // expect: UnfencedClaim
    @ClaimStatement
    long current(long id) {
        return jdbc.queryForObject(
                "SELECT lease_epoch FROM jobs WHERE id = ? FOR UPDATE", Long.class, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    long inMemory() {
        return counter.incrementAndGet();
    }

    // expect: UnfencedClaim
    @ClaimStatement
    long byMapper(Sequences sequences) {
        return sequences.next();
    }

    // expect: UnfencedClaim
    @ClaimStatement
    long onlyCleansUp() {
        jdbc.update("DELETE FROM jobs WHERE status = 'done'");
        return jdbc.queryForObject("SELECT max(lease_epoch) FROM jobs", Long.class);
    }

    // expect: none
    @ClaimStatement(externalArbiter = "ZooKeeper zxid")
    long external(LongSupplier zxid) {
        return zxid.getAsLong();
    }

    // expect: none
    @ClaimStatement
    Optional<Claimed> claim(long id) {
        return jdbc
                .query(
                        "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch",
                        (row, n) -> new Claimed(id, row.getLong(1)),
                        id)
                .stream()
                .findFirst();
    }

    // expect: none
    void work() {
        claim(1).ifPresent(job -> dao.removeOrThrow(job.id(), job.epoch()));
    }

    // expect: EpochNotFromClaim
    void workAgain() {
        dao.removeOrThrow(1, reread(1).epoch());
    }

    Claimed reread(long id) {
        return jdbc.queryForObject(
                "SELECT lease_epoch FROM jobs WHERE id = ?",
                (row, n) -> new Claimed(id, row.getLong(1)),
                id);
    }
}
