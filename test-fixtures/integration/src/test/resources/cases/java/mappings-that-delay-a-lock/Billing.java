package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.SecondaryTables;
import jakarta.persistence.Table;
import java.util.List;
import org.hibernate.annotations.NotFound;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

record Job(long id, @FencingEpoch long epoch) {}

@Entity
class Customer {
    @Id Long id;
}

@MappedSuperclass
abstract class Claimable {
    @Id Long id;
    String status;
    long leaseEpoch;
}

@Entity
@Table(name = "jobs")
class WithLazyCustomer extends Claimable {
    @ManyToOne(fetch = FetchType.LAZY) Customer customer;
}

@Entity
@Table(name = "jobs")
class WithEagerCustomer extends Claimable {
    @ManyToOne Customer customer;
}

@Entity
@Table(name = "jobs")
class WithMissingCustomer extends Claimable {
    // Hibernate ignores LAZY here, because it must know whether the customer exists.
    @ManyToOne(fetch = FetchType.LAZY) @NotFound Customer customer;
}

@Entity
@Table(name = "jobs")
class WithLazyCustomers extends Claimable {
    @OneToMany List<Customer> customers;
}

@Entity
@Table(name = "jobs")
class WithEagerCustomers extends Claimable {
    @OneToMany(fetch = FetchType.EAGER) List<Customer> customers;
}

@Entity
@Table(name = "jobs")
@SecondaryTables({@SecondaryTable(name = "job_input"), @SecondaryTable(name = "job_output")})
class WithFurtherTables extends Claimable {
    @Column(table = "job_input") String input;
    @Column(table = "job_output") String output;
}

/** If loading a job joins another table, Hibernate may read the epoch first, and lock the row afterwards. */
class Billing {
    @Autowired EntityManager entities;
    @Autowired JdbcTemplate jdbc;

    @Transactional
    public void lazyCustomer(Job job) {
        WithLazyCustomer row = entities.find(WithLazyCustomer.class, job.id(), LockModeType.PESSIMISTIC_WRITE);
        if (row.leaseEpoch != job.epoch()) return;
        // expect: none
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void eagerCustomer(Job job) {
        WithEagerCustomer row = entities.find(WithEagerCustomer.class, job.id(), LockModeType.PESSIMISTIC_WRITE);
        if (row.leaseEpoch != job.epoch()) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void missingCustomer(Job job) {
        WithMissingCustomer row = entities.find(WithMissingCustomer.class, job.id(), LockModeType.PESSIMISTIC_WRITE);
        if (row.leaseEpoch != job.epoch()) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void lazyCustomers(Job job) {
        WithLazyCustomers row = entities.find(WithLazyCustomers.class, job.id(), LockModeType.PESSIMISTIC_WRITE);
        if (row.leaseEpoch != job.epoch()) return;
        // expect: none
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void eagerCustomers(Job job) {
        WithEagerCustomers row = entities.find(WithEagerCustomers.class, job.id(), LockModeType.PESSIMISTIC_WRITE);
        if (row.leaseEpoch != job.epoch()) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }

    @Transactional
    public void furtherTables(Job job) {
        WithFurtherTables row = entities.find(WithFurtherTables.class, job.id(), LockModeType.PESSIMISTIC_WRITE);
        if (row.leaseEpoch != job.epoch()) return;
        // expect: UnfencedWrite
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", job.id());
    }
}
