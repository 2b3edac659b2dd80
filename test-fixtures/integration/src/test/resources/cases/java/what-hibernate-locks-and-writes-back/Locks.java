package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.QueryHints;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Customer {
    @Id Long id;
    String name;
}

@MappedSuperclass
class Claimable {
    @Id Long id;
    String status;
    long leaseEpoch;
}

@Entity
@Table(name = "jobs")
class JobRow extends Claimable {
    @ManyToOne Customer customer;
}

@Entity
@Table(name = "jobs")
@SecondaryTable(name = "job_details")
class WideJob extends Claimable {}

interface JobRows extends JpaRepository<JobRow, Long> {
    String HELD = " WHERE j.id = :id AND j.leaseEpoch = :epoch AND j.status = 'claimed'";

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM JobRow j" + HELD)
    Optional<JobRow> plain(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @QueryHints(@QueryHint(name = "jakarta.persistence.lock.timeout", value = "0"))
    @Query("SELECT j FROM JobRow j" + HELD)
    Optional<JobRow> withTimeout(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM JobRow j JOIN j.customer c" + HELD)
    Optional<JobRow> innerJoin(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<JobRow> findByIdAndLeaseEpoch(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @EntityGraph(attributePaths = "customer")
    @Query("SELECT j FROM JobRow j" + HELD)
    Optional<JobRow> withGraph(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @QueryHints({@QueryHint(name = "hibernate.query.followOnLocking", value = "true")})
    @Query("SELECT j FROM JobRow j" + HELD)
    Optional<JobRow> withHint(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT DISTINCT j FROM JobRow j" + HELD)
    Optional<JobRow> distinct(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM JobRow j LEFT JOIN j.customer c" + HELD)
    Optional<JobRow> outerJoin(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT c FROM Customer c, JobRow j" + HELD)
    Optional<Customer> notTheRoot(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<JobRow> findDistinctByIdAndLeaseEpoch(long id, @FencingEpoch long epoch);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<JobRow> findByIdAndLeaseEpochAndCustomerName(long id, @FencingEpoch long epoch, String name);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT j FROM WideJob j" + HELD)
    Optional<WideJob> withSecondTable(long id, @FencingEpoch long epoch);
}

/** A locking query is a claim check only if Hibernate locks the row in the statement that compares it. */
class Locks {
    static final String FIND = "SELECT j FROM JobRow j" + JobRows.HELD;

    @Autowired JobRows rows;
    @Autowired EntityManager entities;
    @Autowired JdbcTemplate jdbc;

    @Transactional
    public void plain(Job job) {
        rows.plain(job.id(), job.epoch()).orElseThrow();
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void withTimeout(Job job) {
        rows.withTimeout(job.id(), job.epoch()).orElseThrow();
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void innerJoin(Job job) {
        rows.innerJoin(job.id(), job.epoch()).orElseThrow();
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void findByIdAndLeaseEpoch(Job job) {
        rows.findByIdAndLeaseEpoch(job.id(), job.epoch()).orElseThrow();
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void withGraph(Job job) {
        rows.withGraph(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void withHint(Job job) {
        rows.withHint(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void distinct(Job job) {
        rows.distinct(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void outerJoin(Job job) {
        rows.outerJoin(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void notTheRoot(Job job) {
        rows.notTheRoot(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void findDistinctByIdAndLeaseEpoch(Job job) {
        rows.findDistinctByIdAndLeaseEpoch(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void findByIdAndLeaseEpochAndCustomerName(Job job) {
        rows.findByIdAndLeaseEpochAndCustomerName(job.id(), job.epoch(), "Ann").orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void withSecondTable(Job job) {
        rows.withSecondTable(job.id(), job.epoch()).orElseThrow();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void timeoutInChain(Job job) {
        TypedQuery<JobRow> query = entities.createQuery(FIND, JobRow.class);
        query.setParameter("id", job.id()).setParameter("epoch", job.epoch()).setLockMode(LockModeType.PESSIMISTIC_WRITE).setHint("jakarta.persistence.lock.timeout", 0).getSingleResult();
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void graphInChain(Job job) {
        TypedQuery<JobRow> query = entities.createQuery(FIND, JobRow.class);
        query.setParameter("id", job.id()).setParameter("epoch", job.epoch()).setLockMode(LockModeType.PESSIMISTIC_WRITE).setHint("jakarta.persistence.fetchgraph", entities.getEntityGraph("all")).getSingleResult();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void graphOnVariable(Job job) {
        TypedQuery<JobRow> query = entities.createQuery(FIND, JobRow.class);
        query.setHint("jakarta.persistence.fetchgraph", entities.getEntityGraph("all"));
        query.setParameter("id", job.id()).setParameter("epoch", job.epoch()).setLockMode(LockModeType.PESSIMISTIC_WRITE).getSingleResult();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void graphInHelper(Job job) {
        TypedQuery<JobRow> query = entities.createQuery(FIND, JobRow.class);
        fetchAll(query);
        query.setParameter("id", job.id()).setParameter("epoch", job.epoch()).setLockMode(LockModeType.PESSIMISTIC_WRITE).getSingleResult();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void lockTakenBack(Job job) {
        TypedQuery<JobRow> query = entities.createQuery(FIND, JobRow.class);
        query.setParameter("id", job.id()).setParameter("epoch", job.epoch()).setLockMode(LockModeType.PESSIMISTIC_WRITE).setLockMode(LockModeType.NONE).getSingleResult();
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = 1 WHERE id = ?", job.id());
    }

    private void fetchAll(TypedQuery<JobRow> query) {
        query.setHint("jakarta.persistence.fetchgraph", entities.getEntityGraph("all"));
    }
}
