package example;

import dev.fencing.annotations.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;
import jakarta.persistence.*;
import org.springframework.transaction.annotation.Transactional;

@Entity
@Table(name = "invoice")
class Invoice {
    @Id Long id;
    long total;
    long tax;
    String state;

    void setState(String state) {
        this.state = state;
    }
}

class Worker {
    record Job(long id, @FencingEpoch long epoch) {}

    JdbcTemplate jdbc;

    @ClaimStatement
    List<Job> claim() {
        return jdbc.query(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch",
                (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch")));
    }

    @PersistenceContext EntityManager entities;

    // expect: UnfencedWrite
    @Transactional
    public void run(List<Job> claimed) {
        for (Job job : claimed) {
            Invoice invoice = entities.find(Invoice.class, job.id());
            invoice.total = 100;
            invoice.tax = 19;
            invoice.setState("priced");
        }
    }
}
