package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

@Entity
class Customer {
    @Id Long id;
}

interface Claims extends JpaRepository<Customer, Long> {
    @NativeQuery("SELECT id FROM jobs WHERE id = :id AND lease_epoch = :epoch FOR UPDATE")
    Long locked(long id, @FencingEpoch long epoch);

    @NativeQuery("SELECT id FROM jobs WHERE id = :id AND lease_epoch = :epoch")
    Long unlocked(long id, @FencingEpoch long epoch);
}

/** A method that Spring Data implements runs exactly the SQL of its annotation, so it can check a claim. */
class Billing {
    @Autowired JdbcTemplate jdbc;
    @Autowired Claims claims;

    @Transactional
    public void locked(Job job) {
        if (claims.locked(job.id(), job.epoch()) == null) return;
        // expect: none
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void unlocked(Job job) {
        if (claims.unlocked(job.id(), job.epoch()) == null) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }
}
