package shop;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

interface Source {
    Optional<Job> claim();
}

interface Sink {
    boolean finish(long id, @FencingEpoch long epoch);
}

class Queue implements Source, Sink {
    static final String CLAIM = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE status = 'pending' RETURNING id, lease_epoch";

    @Autowired JdbcTemplate jdbc;

    @ClaimStatement public List<Job> claimAll() {
        return jdbc.query(CLAIM, (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 0));
    }

    @Override @ClaimStatement public Optional<Job> claim() {
        return jdbc.query(CLAIM, (row, n) -> new Job(row.getLong("id"), row.getLong("lease_epoch"), 0)).stream().findFirst();
    }

    @Override public boolean finish(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE jobs SET status = 'done'" + Worker.HELD, id, epoch) == 1;
    }
}

class Runner {
    @Autowired JdbcTemplate jdbc;
    @Autowired TransactionTemplate template;

    @Transactional public void write(Runnable block) {
        block.run();
    }

    public void inTemplate(Runnable block) {
        template.executeWithoutResult(status -> block.run());
    }

    @Transactional public void audited(Runnable block) {
        jdbc.update("INSERT INTO audit VALUES (now())");
        block.run();
    }
}
