import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

record Claim(long id, @FencingEpoch long epoch) {}

@Entity
@Table(name = "jobs")
@ClaimTable(value = "jobs", keyColumns = "id")
class Job {
    @Id Long id;
    String status;
    String worker;
    String error;
    long leaseEpoch;
    java.time.Instant leaseExpiresAt;

    void setStatus(String status) { this.status = status; }
    void setWorker(String worker) { this.worker = worker; }
    void setError(String error) { this.error = error; }
}

@Entity
@Table(name = "invoice")
@FencedTable(value = "invoice", fence = Fence.TRANSACTION)
class Invoice {
    @Id Long id;
    long total;
    long tax;
    long discount;
    String currency;
    String state;

    void setTotal(long total) { this.total = total; }
    void setTax(long tax) { this.tax = tax; }
    void setDiscount(long discount) { this.discount = discount; }
    void setCurrency(String currency) { this.currency = currency; }
    void setState(String state) { this.state = state; }
}

@Service
class Jobs {
    @Autowired JdbcTemplate jdbc;

    @ClaimStatement
    public List<Claim> claim() {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch",
                (row, number) -> new Claim(row.getLong("id"), row.getLong("lease_epoch")));
    }

    @ClaimStatement
    @Transactional
    public long claimUntested(long id) {
        jdbc.update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'", id);
        return jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, id);
    }

    public boolean complete(Claim claim) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", claim.id(), claim.epoch()) == 1;
    }

    public void renew(Claim claim) {
        jdbc.update("UPDATE jobs SET lease_expires_at = now() + INTERVAL '30 seconds' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", claim.id(), claim.epoch());
    }

    public void fail(long id) {
        jdbc.update("UPDATE jobs SET status = 'failed' WHERE id = ?", id);
    }
}

@Service
class Billing {
    @Autowired Jobs jobs;
    @Autowired JdbcTemplate jdbc;
    @PersistenceContext EntityManager entities;

    @Transactional
    public void add(Claim claim) {
        jdbc.update("UPDATE invoice SET total = total + 1 WHERE id = ?", claim.id());
        jobs.complete(claim);
    }

    @Transactional
    public void price(Claim claim) {
        Invoice invoice = entities.find(Invoice.class, claim.id());
        invoice.setTotal(100);
        invoice.setTax(19);
        invoice.setDiscount(0);
        invoice.setCurrency("EUR");
        invoice.setState("priced");
    }

    @Transactional
    public void giveUp(Claim claim) {
        Job job = entities.find(Job.class, claim.id());
        job.setStatus("failed");
        job.setWorker(null);
        job.setError("no price");
    }
}

@Service
class Worker {
    @Autowired Jobs jobs;
    @Autowired Billing billing;

    @Scheduled(fixedDelay = 1000)
    public void bill() {
        for (Claim claim : jobs.claim()) {
            jobs.renew(claim);
            billing.price(claim);
            billing.add(claim);
        }
    }

    public void abandon() {
        for (Claim claim : jobs.claim()) {
            billing.price(claim);
            billing.giveUp(claim);
            jobs.fail(claim.id());
        }
    }

    @Scheduled(fixedDelay = 1000)
    public void skip() {
        for (Claim claim : jobs.claim()) {
            jobs.complete(claim);
        }
    }
}
