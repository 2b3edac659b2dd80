package shop;

import dev.fencing.annotations.ClaimStatement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

class Takes {
    @Autowired JdbcTemplate jdbc;
    @Autowired Executor pool;

    @ClaimStatement
    public List<Long> lock(String name) {
        return jdbc.queryForList("INSERT INTO locks (name, epoch, held_until) VALUES (?, 1, now() + INTERVAL '1 minute')"
                + " ON CONFLICT DO NOTHING RETURNING epoch", Long.class, name);
    }

    @ClaimStatement
    public List<Long> gate(String name) {
        // expect: EpochReset
        jdbc.update("INSERT INTO gates (name) VALUES (?) ON CONFLICT DO NOTHING", name);

        return jdbc.queryForList("UPDATE gates SET epoch = epoch + 1, held_until = now() + INTERVAL '1 minute'"
                + " WHERE name = ? AND held_until IS NULL RETURNING epoch", Long.class, name);
    }

    public void sweep() {
        jdbc.update("DELETE FROM gates WHERE held_until < now() - INTERVAL '1 hour'");
    }

    @ClaimStatement
    public boolean run(String ticket) {
        // expect: UnfencedClaim
        return jdbc.update("UPDATE runs SET status = 'claimed', ticket = ? WHERE id = 1 AND status = 'pending'", ticket) == 1;
    }

    @ClaimStatement
    public boolean runAnew(String ticket) {
        return jdbc.update("UPDATE runs SET status = 'claimed', ticket = ? WHERE id = 2 AND status = 'pending'", ticket) == 1;
    }

    public void start() {
        keepsTicket(UUID.randomUUID().toString());
        renewsTicket(UUID.randomUUID().toString());
    }

    void keepsTicket(String ticket) {
        String mine = ticket;
        if (run(mine)) {
            pool.execute(() -> next(mine));
        }
    }

    void next(String ticket) {
        keepsTicket(ticket);
    }

    void renewsTicket(String ticket) {
        if (runAnew(ticket)) {
            pool.execute(() -> renewsTicket(UUID.randomUUID().toString()));
        }
    }
}
