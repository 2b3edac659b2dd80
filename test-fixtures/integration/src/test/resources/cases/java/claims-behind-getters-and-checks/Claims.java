package example.depot;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

class Claims {
    record Waiting(long id, long epoch) {}

    record Taken(long id, @FencingEpoch long epoch) {}

    JdbcTemplate jdbc;

    private JdbcTemplate template() {
        return jdbc;
    }

    // expect: none
    @Transactional
    @ClaimStatement
    public List<Taken> take() {
        List<Taken> taken = new ArrayList<>();
        List<Waiting> locked = template().query(
                "SELECT id, lease_epoch FROM jobs WHERE status = 'pending' FOR UPDATE",
                (row, number) -> new Waiting(row.getLong("id"), row.getLong("lease_epoch")));
        for (Waiting job : locked) {
            Objects.requireNonNull(jdbc)
                    .update("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ?", job.id());
            taken.add(new Taken(job.id(), job.epoch() + 1));
        }
        return taken;
    }
}
