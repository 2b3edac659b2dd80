package shop;

import dev.fencing.annotations.ClaimStatement;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
class ReturnedEpochs {
    static final String TAKE = "UPDATE JobRow j SET j.status = 'claimed', j.leaseEpoch = j.leaseEpoch + 1 WHERE j.id = :id AND j.status = 'pending'";
    static final String REMEMBER = "UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'";
    static final String UPSERT = "INSERT INTO locks (name, epoch, held_until) VALUES (?, 1, NOW() + INTERVAL 1 MINUTE) ON DUPLICATE KEY UPDATE"
            + " epoch = IF(held_until < NOW(), epoch + 1, epoch), held_until = IF(held_until < NOW(), NOW() + INTERVAL 1 MINUTE, held_until)";

    interface Rows extends JpaRepository<JobRow, Long> {
        List<JobRow> findByStatus(String status);

        JobRow searchById(long id);

        @Modifying
        @Query(TAKE)
        int take(long id);

        @Modifying(flushAutomatically = true, clearAutomatically = true)
        @Query(TAKE)
        int takeAndClear(long id);
    }

    @Autowired Rows rows;
    @Autowired Jobs jobs;
    @Autowired EntityManager entities;
    @Autowired JdbcTemplate jdbc;

    // expect: EpochNotFromClaim
    @ClaimStatement
    public List<JobRow> filtered() {
        return rows.findByStatus("pending").stream().filter(row -> rows.takeAndClear(row.id) == 1).toList();
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    public Job copied(long id) {
        JobRow row = rows.findById(id).orElseThrow();
        if (rows.take(id) == 0) throw new Lost();
        return new Job(id, row.leaseEpoch, 0);
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    public Optional<Job> converted(long id) {
        return rows.findById(id).filter(row -> rows.take(row.id) == 1).map(JobRow::asJob);
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    public Optional<JobRow> given(JobRow candidate) {
        return rows.take(candidate.id) == 1 ? Optional.of(candidate) : Optional.empty();
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    public JobRow cached(long id) {
        if (load(id).parent < 0 || rows.take(id) == 0) throw new Lost();
        return load(id);
    }

    @ClaimStatement
    public JobRow cleared(long id) {
        JobRow row = load(id);
        if (row.parent < 0 || rows.takeAndClear(id) == 0) throw new Lost();
        row = load(id);
        return row;
    }

    @ClaimStatement
    public JobRow refreshed(long id) {
        JobRow row = load(id);
        if (rows.take(id) == 0) throw new Lost();
        entities.refresh(row);
        return row;
    }

    @ClaimStatement
    public JobRow loadedOnlyAfterwards() {
        long id = jobs.waiting().get(0);
        if (rows.take(id) == 0) throw new Lost();
        return load(id);
    }

    private JobRow load(long id) {
        return entities.find(JobRow.class, id);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public JobRow readAfterCommit(long id) {
        if (rows.take(id) == 0) throw new Lost();
        return rows.searchById(id);
    }

    @ClaimStatement
    public long remembered(long id) {
        if (jdbc.update(REMEMBER, id) == 0) throw new Lost();
        return jdbc.queryForObject("SELECT LAST_INSERT_ID()", Long.class);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public long neverRemembered(long id) {
        if (jobs.take(id) == 0) throw new Lost();
        return jdbc.queryForObject("SELECT LAST_INSERT_ID()", Long.class);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public long replacedByGeneratedKey(long id) {
        if (jdbc.update(REMEMBER, id) == 0) throw new Lost();
        jobs.enqueue(id);
        return jdbc.queryForObject("SELECT LAST_INSERT_ID()", Long.class);
    }

    // expect: FencedResultIgnored
    @ClaimStatement
    public long loserIsCounted(String name) {
        if (jdbc.update(UPSERT, name) < 1) throw new Lost();
        return jdbc.queryForObject("SELECT epoch FROM locks WHERE name = ?", Long.class, name);
    }

    @ClaimStatement
    public long createdFirst(String name) {
        jdbc.update("INSERT IGNORE INTO locks (name, epoch) VALUES (?, 0)", name);
        if (jdbc.update("UPDATE locks SET epoch = epoch + 1, held_until = NOW() + INTERVAL 1 MINUTE"
                + " WHERE name = ? AND (held_until IS NULL OR held_until < NOW())", name) < 1) throw new Lost();
        return jdbc.queryForObject("SELECT epoch FROM locks WHERE name = ?", Long.class, name);
    }
}
