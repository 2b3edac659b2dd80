package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

@Repository
class Jobs {
    record Job(long id, @FencingEpoch long epoch) {}

    JdbcClient jdbc;

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> byKey(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT lease_epoch FROM jobs WHERE id = ?").param(id).query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> bySession(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> asObject(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = (Long) jdbc.sql("SELECT lease_epoch FROM jobs WHERE id = ?").param(id).query().singleValue();
        return Optional.of(new Job(id, epoch));
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> inHelper(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = epochOf(id);
        return Optional.of(new Job(id, epoch));
    }

    private long epochOf(long id) {
        return jdbc.sql("SELECT lease_epoch FROM jobs WHERE id = ?").param(id).query(Long.class).single();
    }

    // expect: none
    @ClaimStatement
    public Job returning(long id) {
        long epoch = jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING lease_epoch")
                .param(id).query(Long.class).single();
        return new Job(id, epoch);
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    public Job returningKey(long id) {
        long epoch = jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' RETURNING id")
                .param(id).query(Long.class).single();
        return new Job(id, epoch);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Optional<Job> afterCommit(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT lease_epoch FROM jobs WHERE id = ?").param(id).query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public Optional<Job> inOtherSession(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> notRemembered(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> ofOtherJob(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT lease_epoch FROM jobs WHERE id = ?").param(id - 1).query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> otherColumn(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT attempts FROM jobs WHERE id = ?").param(id).query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> computed(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID() - 1").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> incremented(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql("SELECT lease_epoch FROM jobs WHERE id = ?").param(id).query(Long.class).single() + 1;
        return Optional.of(new Job(id, epoch));
    }
}
