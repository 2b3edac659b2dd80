package example;

import dev.fencing.annotations.ClaimStatement;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.Map;
import java.util.Optional;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Audit {
    @Id @GeneratedValue Long id;
}

interface Audits extends JpaRepository<Audit, Long> {}

@Repository
class AuditedJobs {
    record Claimed(long id) {}

    JdbcClient jdbc;
    Audits audits;
    EntityManager entities;
    SimpleJdbcInsert log;
    ApplicationEventPublisher events;

    @EventListener
    public void record(Claimed event) {
        jdbc.sql("INSERT INTO audit (job) VALUES (?)").param(event.id()).update();
    }

    // expect: none
    @ClaimStatement
    @Transactional
    public Optional<Jobs.Job> afterUpdate(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        jdbc.sql("UPDATE statistics SET claims = claims + 1").update();
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Jobs.Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Jobs.Job> afterSave(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        audits.save(new Audit());
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Jobs.Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Jobs.Job> afterPersist(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        entities.persist(new Audit());
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Jobs.Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Jobs.Job> afterSimpleInsert(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        log.execute(Map.of("job", id));
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Jobs.Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Jobs.Job> afterListener(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        events.publishEvent(new Claimed(id));
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Jobs.Job(id, epoch));
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    public Optional<Jobs.Job> afterCounter(long id) {
        if (jdbc.sql("UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = ? AND status = 'pending'").param(id).update() == 0) {
            return Optional.empty();
        }
        jdbc.sql("UPDATE numbers SET n = LAST_INSERT_ID(n + 1)").update();
        long epoch = jdbc.sql("SELECT LAST_INSERT_ID()").query(Long.class).single();
        return Optional.of(new Jobs.Job(id, epoch));
    }
}
