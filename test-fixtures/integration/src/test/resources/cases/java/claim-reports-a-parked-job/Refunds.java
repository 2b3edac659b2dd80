import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.time.Instant;
import java.util.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Transactional;

enum Status { OPEN, BUSY, DONE, PARKED }

@Entity
@ClaimTable(value = "refund", keyColumns = "id", ticketColumn = "ticket", claimedStatuses = "BUSY")
class Refund {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    String ticket;
    Instant leaseExpiresAt;
    int tries;
    Long getId() { return id; }
    void take(String next) { status = Status.BUSY; ticket = next; leaseExpiresAt = Instant.now().plusSeconds(60); }
}

interface RefundRows extends JpaRepository<Refund, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Refund> findLockedById(long id);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT r FROM Refund r WHERE r.status = Status.OPEN")
    List<Refund> lockOpen();
}

record Claim(long id, @FencingEpoch String ticket) {}

record Outcome(Claim claim, Long parked, Object detail) {
    static Outcome parked(long id) { return new Outcome(null, id, null); }
}

record Batch(List<Claim> claims, List<Long> parked) {}

class Refunds {
    RefundRows rows;

    // expect: none
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Outcome byField(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return new Outcome(null, refund.id, null); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: none
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Outcome byGetterAndFactory(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return Outcome.parked(refund.getId()); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: UnfencedClaim
    @ClaimStatement @Transactional
    public Outcome notAssumed(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return new Outcome(null, refund.id, null); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: UnfencedClaim
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Outcome withOldTicket(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return new Outcome(new Claim(refund.id, refund.ticket), null, null); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: UnfencedClaim
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Outcome withNewTicket(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return new Outcome(new Claim(refund.id, UUID.randomUUID().toString()), null, null); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: UnfencedClaim
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Outcome withLooseTicket(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return new Outcome(null, refund.id, refund.ticket); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: UnfencedClaim
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Outcome withEntity(long id) {
        Refund refund = rows.findLockedById(id).orElseThrow();
        if (refund.status != Status.OPEN) return new Outcome(null, null, null);
        if (refund.tries >= 5) { refund.status = Status.PARKED; return new Outcome(null, refund.id, refund); }
        String ticket = UUID.randomUUID().toString();
        refund.take(ticket);
        return new Outcome(new Claim(refund.id, ticket), null, null);
    }

    // expect: none
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Batch batch() {
        List<Claim> claims = new ArrayList<>();
        List<Long> parked = new ArrayList<>();
        for (Refund refund : rows.lockOpen()) {
            String ticket = UUID.randomUUID().toString();
            if (refund.tries >= 5) { refund.status = Status.PARKED; parked.add(refund.id); continue; }
            refund.take(ticket);
            claims.add(new Claim(refund.id, ticket));
        }
        return new Batch(claims, parked);
    }

    // expect: UnfencedClaim
    @ClaimStatement @Transactional
    public Batch batchNotAssumed() {
        List<Claim> claims = new ArrayList<>();
        List<Long> parked = new ArrayList<>();
        for (Refund refund : rows.lockOpen()) {
            String ticket = UUID.randomUUID().toString();
            if (refund.tries >= 5) { refund.status = Status.PARKED; parked.add(refund.id); continue; }
            refund.take(ticket);
            claims.add(new Claim(refund.id, ticket));
        }
        return new Batch(claims, parked);
    }

    // expect: UnfencedClaim, UnusedAllowance
    @FencingAssumption(premises = Premise.SAME_JOB, reason = "a parked job has no ticket")
    @ClaimStatement @Transactional
    public Batch batchWithTicket() {
        List<Claim> claims = new ArrayList<>();
        List<Long> parked = new ArrayList<>();
        for (Refund refund : rows.lockOpen()) {
            String ticket = UUID.randomUUID().toString();
            if (refund.tries >= 5) { refund.status = Status.PARKED; claims.add(new Claim(refund.id, ticket)); continue; }
            refund.take(ticket);
            claims.add(new Claim(refund.id, ticket));
        }
        return new Batch(claims, parked);
    }
}
