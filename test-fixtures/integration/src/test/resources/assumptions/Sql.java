// A proved worker, from which programs.txt makes unproved ones. Model-labelled.
import dev.fencing.annotations.*;
import java.util.*;
import java.util.concurrent.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.*;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.*;

record Claim(long id, @FencingEpoch long epoch) {}

@Service
class Claims {
    @Autowired JdbcTemplate jdbc;

    @ClaimStatement
    public List<Claim> claim() {
        return jdbc.query("UPDATE jobs SET status = 'running', lease_epoch = lease_epoch + 1, lease_expires_at = now() + INTERVAL '1 minute'"
                + " WHERE status = 'ready' OR status = 'running' AND lease_expires_at < now() RETURNING id, lease_epoch",
                (row, number) -> new Claim(row.getLong("id"), row.getLong("lease_epoch")));
    }

    public boolean holds(long id, @FencingEpoch long epoch) {
        return !jdbc.queryForList("SELECT j.id FROM jobs j WHERE j.id = ? AND j.lease_epoch = ? AND j.status = 'running' FOR UPDATE", id, epoch).isEmpty();
    }

    public int end(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'running'", id, epoch);
    }
    // more of Claims
}

@Service
class Billing {
    @Autowired Claims claims;
    @Autowired JdbcTemplate jdbc;

    @Transactional // around the check
    public void bill(long id, @FencingEpoch long epoch) {
        // before the check
        if (!claims.holds(id, epoch)) {
            return; // lost
        }
        jdbc.update("INSERT INTO invoice (job_id) VALUES (?)", id);
    }
    // more of Billing
}

@Service
@ClaimTable(value = "jobs", keyColumns = "id", claimedStatuses = "running")
@FencedTable(value = "invoice", fence = Fence.TRANSACTION)
class Worker {
    @Autowired Claims claims;
    @Autowired Billing billing;
    @Autowired JdbcTemplate jdbc;

    @Scheduled(fixedDelay = 1000)
    public void poll() {
        for (Claim claim : claims.claim()) {
            billing.bill(claim.id(), claim.epoch());
        }
    }
    // more of Worker
}
