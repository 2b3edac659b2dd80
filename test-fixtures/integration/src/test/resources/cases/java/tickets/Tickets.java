import dev.fencing.annotations.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ClaimTable(value = "jobs", ticketColumn = "ticket", keyColumns = "id", holderColumn = "pod")
class Tickets {
    record Lease(long id, @FencingEpoch UUID ticket) {}

    private static final String CLAIM = "UPDATE jobs SET status = 'claimed', ticket = ? WHERE id = ? AND status = 'new'";
    private final UUID instance = UUID.randomUUID();
    JdbcTemplate jdbc;

    @ClaimStatement
    Optional<Lease> claim(long id) {
        UUID ticket = UUID.randomUUID();
        return jdbc.update(CLAIM, ticket, id) == 1 ? Optional.of(new Lease(id, ticket)) : Optional.empty();
    }

    @ClaimStatement
    String claimAsText(long id, String pod) {
        String ticket = pod + ":" + newTicket();
        return jdbc.update(CLAIM, ticket, id) == 1 ? ticket : null;
    }

    @ClaimStatement
    UUID claimInDatabase(long id) {
        return jdbc.queryForObject(
                "UPDATE jobs SET status = 'claimed', ticket = gen_random_uuid() WHERE id = ? AND status = 'new' RETURNING ticket",
                UUID.class,
                id);
    }

    @ClaimStatement
    boolean claimWith(long id, UUID ticket) {
        return jdbc.update(CLAIM, ticket, id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    UUID claimOncePerProcess(long id) {
        return jdbc.update(CLAIM, instance, id) == 1 ? instance : null;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean claimByName(long id, String owner) {
        return jdbc.update(CLAIM, owner, id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean claimByTime(long id) {
        return jdbc.update(CLAIM, java.time.Instant.now().toString(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean claimByDatabaseTime(long id) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', ticket = now() WHERE id = ? AND status = 'new'", id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean claimWithoutTicket(long id) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', pod = 'a' WHERE id = ? AND status = 'new'", id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean claimHeldRow(long id) {
        return jdbc.update("UPDATE jobs SET status = 'claimed', ticket = ? WHERE id = ?", UUID.randomUUID(), id) == 1;
    }

    void enqueue(long id) {
        jdbc.update("INSERT INTO jobs (id, status, ticket) VALUES (?, 'new', NULL)", id);
    }

    boolean finish(Lease lease) {
        return finish(lease.id(), lease.ticket());
    }

    boolean finish(long id, @FencingEpoch UUID ticket) {
        return jdbc.update("UPDATE jobs SET status = 'done', ticket = NULL WHERE id = ? AND ticket = ?", id, ticket) == 1;
    }

    boolean renew(Lease lease) {
        return jdbc.update("UPDATE jobs SET lease_expires_at = now() + INTERVAL '1 minute' WHERE ticket = ?", lease.ticket().toString()) == 1;
    }

    @FencedWrite("ledger")
    int book(Lease lease) {
        return jdbc.update(
                "UPDATE ledger SET booked = true WHERE EXISTS (SELECT 1 FROM jobs WHERE id = ? AND ticket = ? FOR UPDATE)",
                lease.id(),
                lease.ticket());
    }

    // expect: UnfencedAcknowledgement
    boolean finishByOrder(Lease lease) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND ticket <= ?", lease.id(), lease.ticket()) == 1;
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int asEpoch(Lease lease) {
        return jdbc.update("DELETE FROM stock WHERE writer_epoch < ?", lease.ticket());
    }

    @NonJobWriter(tables = "jobs", reason = "a customer cancels a job")
    void cancel(long id) {
        jdbc.update("UPDATE jobs SET status = 'cancelled', ticket = NULL WHERE id = ?", id);
    }

    // expect: UnfencedAcknowledgement
    @NonJobWriter(tables = "jobs", reason = "a customer cancels a job")
    void cancelUnnoticed(long id) {
        jdbc.update("UPDATE jobs SET status = 'cancelled' WHERE id = ?", id);
    }

    Lease find(long id) {
        return jdbc.queryForObject("SELECT ticket FROM jobs WHERE id = ?", (row, n) -> new Lease(id, row.getObject(1, UUID.class)), id);
    }

    private static String newTicket() {
        return UUID.randomUUID().toString();
    }
}
