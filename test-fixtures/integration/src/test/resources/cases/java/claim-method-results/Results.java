package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

public class Results {
    public record Job(long id, @FencingEpoch long epoch) {}

    static final String TAKE = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?";
    static final String FREE = TAKE + " AND status = 'pending'";
    static final String COMPARE = FREE + " AND lease_epoch = ?";
    static final String EPOCH = "SELECT lease_epoch FROM jobs WHERE id = ?";
    static final String DUE = "SELECT id, lease_epoch FROM jobs WHERE status = 'pending' FOR UPDATE";

    JdbcTemplate jdbc;

    // expect: FencedResultIgnored
    @ClaimStatement
    long onlyLogs(long id, long seen) {
        if (jdbc.update(COMPARE, id, seen) == 0) {
            System.out.println("lost");
        }
        return seen + 1;
    }

    // expect: none
    @ClaimStatement
    List<Job> triesEach(List<Long> ids) {
        List<Job> won = new ArrayList<>();
        for (long id : ids) {
            long seen = jdbc.queryForObject(EPOCH, Long.class, id);
            if (jdbc.update(COMPARE, id, seen) == 1) {
                won.add(new Job(id, seen + 1));
            }
        }
        return won;
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    Optional<Long> returnsTheOldEpoch(long id, long seen) {
        return jdbc.update(COMPARE, id, seen) == 1 ? Optional.of(seen) : Optional.empty();
    }

    // Others may have claimed and released the job since the query.
    // expect: EpochNotFromClaim
    @ClaimStatement
    Optional<Long> doesNotCompare(long id) {
        long seen = jdbc.queryForObject(EPOCH, Long.class, id);
        return jdbc.update(FREE, id) == 1 ? Optional.of(seen + 1) : Optional.empty();
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    Optional<Job> addsAnotherAmount(long id, long seen) {
        return jdbc.update(COMPARE, id, seen) == 1 ? Optional.of(new Job(id, seen + 2)) : Optional.empty();
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Long> readsUnderTheLock(long id) {
        if (jdbc.update(FREE, id) == 0) {
            return Optional.empty();
        }
        return Optional.of(jdbc.queryForObject(EPOCH, Long.class, id));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    long readsInAHelper(long id) {
        return jdbc.update(FREE, id) == 0 ? -1 : epochOf(id);
    }

    long epochOf(long id) {
        return jdbc.queryForObject(EPOCH, Long.class, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    long readsAnotherSession(long id) {
        int rows = jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1)"
                + " WHERE id = ? AND status = 'pending'", id);
        return rows == 0 ? -1 : jdbc.queryForObject("SELECT LAST_INSERT_ID()", Long.class);
    }

    // expect: none
    @ClaimStatement
    List<Long> readsByTicket(long id) {
        String ticket = UUID.randomUUID().toString();
        jdbc.update("UPDATE jobs SET status = 'claimed', ticket = ?, lease_epoch = lease_epoch + 1"
                + " WHERE id = ? AND status = 'pending'", ticket, id);
        return jdbc.queryForList("SELECT lease_epoch FROM jobs WHERE ticket = ?", Long.class, ticket);
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public List<Job> claimsEachLockedRow() {
        List<Job> picked = jdbc.query(DUE, (row, n) -> new Job(row.getLong(1), row.getLong(2) + 1));
        picked.forEach(job -> jdbc.update(TAKE, job.id()));
        return picked;
    }

    // Without a transaction, the locks end with the query.
    // expect: UnfencedClaim
    @ClaimStatement
    public List<Long> releasesTheLocks() {
        List<Long> picked = jdbc.query(DUE, (row, n) -> row.getLong("id"));
        picked.forEach(id -> jdbc.update(TAKE, id));
        return picked;
    }
}
