package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** A lock and a session belong to one pool, also if a transaction is open on the thread. */
@Repository
class Jobs {
    record Job(long id, @FencingEpoch long epoch) {}

    static final String CLAIM =
            "UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'";
    static final String READ = "SELECT lease_epoch FROM jobs WHERE id = ?";

    @Autowired JdbcClient jdbc;
    @Autowired JdbcTemplate template;
    @Autowired @Qualifier("jdbcTemplate") JdbcTemplate named;
    @Autowired @Qualifier("replica") JdbcClient replica;
    @Autowired @Qualifier("replicaTemplate") JdbcTemplate replicaTemplate;
    final JdbcClient archive;
    final JdbcTemplate archiveTemplate;

    Jobs(@Qualifier("archive") DataSource first, @Qualifier("archive") DataSource second) {
        archive = JdbcClient.create(first);
        archiveTemplate = new JdbcTemplate(second);
    }

    private long epochInReplica(long id) {
        return replicaTemplate.queryForObject(READ, Long.class, id);
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> defaultPool(long id) {
        if (jdbc.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = template.queryForObject(READ, Long.class, id);
        return Optional.of(new Job(id, epoch));
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> defaultPoolByName(long id) {
        if (jdbc.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = named.queryForObject("SELECT LAST_INSERT_ID()", Long.class);
        return Optional.of(new Job(id, epoch));
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> oneOtherPool(long id) {
        if (archive.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = archive.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> otherPoolUnderDefaultManager(long id) {
        if (archive.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        return Optional.of(new Job(id, archiveTemplate.queryForObject(READ, Long.class, id)));
    }

    // expect: none
    @ClaimStatement
    @Transactional("archiveManager")
    public Optional<Job> twoClientsOfOneOtherPool(long id) {
        if (archive.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = archiveTemplate.queryForObject(READ, Long.class, id);
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> sessionOfOtherPool(long id) {
        if (jdbc.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = replica.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> rowInOtherPool(long id) {
        if (jdbc.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = replica.sql(READ).param(id).query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> rowInOtherTemplate(long id) {
        if (jdbc.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = replicaTemplate.queryForObject(READ, Long.class, id);
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> rowInHelper(long id) {
        if (jdbc.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = epochInReplica(id);
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> claimInOtherPool(long id) {
        if (archive.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = jdbc.sql(READ).param(id).query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> twoOtherPools(long id) {
        if (archive.sql(CLAIM).param(id).update() == 0) {
            return Optional.empty();
        }
        long epoch = replica.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Job(id, epoch));
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Job> lockInSamePool() {
        Long id = named.queryForObject("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE", Long.class);
        template.update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?", id);
        return Optional.of(new Job(id, template.queryForObject(READ, Long.class, id)));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Job> lockInOtherPool() {
        Long id = replicaTemplate.queryForObject("SELECT id FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE", Long.class);
        template.update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?", id);
        return Optional.of(new Job(id, template.queryForObject(READ, Long.class, id)));
    }
}
