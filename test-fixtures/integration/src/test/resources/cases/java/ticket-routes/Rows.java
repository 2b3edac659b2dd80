package com.example.routes;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.transaction.support.TransactionTemplate;

@Entity
@Table(name = "jobs")
class JobRow {
    @Id long id;
    String status;
    UUID ticket;
}

interface JobRows extends JpaRepository<JobRow, Long> {

    @ClaimStatement
    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'claimed', j.ticket = :ticket WHERE j.status = 'new'")
    int claim(UUID ticket);

    @Modifying
    @Query("UPDATE JobRow j SET j.status = 'done' WHERE j.id = :id AND j.ticket = :ticket AND j.status = 'claimed'")
    int complete(long id, @FencingEpoch UUID ticket);

    List<JobRow> findByStatusAndTicketOrderById(String status, UUID ticket);

    List<JobRow> findByStatusOrTicket(String status, UUID ticket);

    List<JobRow> findByTicketNot(UUID ticket);

    @Query("SELECT j FROM JobRow j WHERE j.ticket = :ticket")
    List<JobRow> held(UUID ticket);

    @Query("SELECT j FROM JobRow j WHERE j.ticket = :ticket OR j.status = 'claimed'")
    List<JobRow> findByTicket(UUID ticket);

    @Query("SELECT k FROM JobRow j, JobRow k WHERE j.ticket = :ticket")
    List<JobRow> joined(UUID ticket);
}

class Rows {

    private static final RowMapper<Claims.Lease> LEASE = (row, n) -> new Claims.Lease(row.getLong("id"), row.getObject("ticket", UUID.class));

    @Autowired JobRows rows;
    @Autowired JdbcTemplate jdbc;
    @Autowired TransactionTemplate transactions;
    UUID newest;

    // expect: none
    void derived() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.findByStatusAndTicketOrderById("claimed", ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void either() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.findByStatusOrTicket("claimed", ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void negated() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.findByTicketNot(ticket)) finish(job);
    }

    // expect: none
    void declared() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.held(ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void byAnotherTicket() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.held(newest)) finish(job);
    }

    // expect: EpochNotFromClaim
    void misnamed() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.findByTicket(ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void joined() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.joined(ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void all() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.findAll()) finish(job);
    }

    // expect: none
    void mapped() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (Claims.Lease job : jdbc.query("SELECT id, ticket FROM jobs WHERE ticket = ?", LEASE, ticket)) finish(job);
    }

    // expect: none
    void mappedInPlace() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (Claims.Lease job : jdbc.query("SELECT id, ticket FROM jobs WHERE ticket = ?", (row, n) -> new Claims.Lease(row.getLong(1), UUID.fromString(row.getString(2))), ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void mappedFromAField() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (Claims.Lease job : jdbc.query("SELECT id, ticket FROM jobs WHERE ticket = ?", (row, n) -> new Claims.Lease(row.getLong(1), newest), ticket)) finish(job);
    }

    // expect: EpochNotFromClaim
    void mappedByAnotherTicket() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (Claims.Lease job : jdbc.query("SELECT id, ticket FROM jobs WHERE ticket = ?", LEASE, newest)) finish(job);
    }

    // expect: EpochNotFromClaim
    void mappedByInequality() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (Claims.Lease job : jdbc.query("SELECT id, ticket FROM jobs WHERE ticket <> ?", LEASE, ticket)) finish(job);
    }

    // expect: none
    void checksEachRow() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        for (JobRow job : rows.held(ticket)) bill(job);
    }
    void bill(JobRow job) {
        transactions.executeWithoutResult(status -> {
            finish(job);
            jdbc.update("UPDATE invoice SET total = 0 WHERE id = ?", job.id);
        });
    }

    // expect: UnfencedWrite
    void checksOnlyTheFirstRow() {
        UUID ticket = UUID.randomUUID();
        if (rows.claim(ticket) == 0) return;
        List<JobRow> all = rows.held(ticket);
        for (JobRow job : all) {
            transactions.executeWithoutResult(status -> {
                finish(all.get(0));
                jdbc.update("UPDATE invoice SET total = 0 WHERE id = ?", job.id);
            });
        }
    }

    void finish(JobRow job) {
        if (rows.complete(job.id, job.ticket) == 0) throw new IllegalStateException();
    }

    void finish(Claims.Lease job) {
        if (rows.complete(job.id(), job.ticket()) == 0) throw new IllegalStateException();
    }
}
