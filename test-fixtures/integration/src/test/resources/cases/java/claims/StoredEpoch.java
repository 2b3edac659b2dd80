package stored;

import dev.fencing.annotations.FencingEpoch;
import org.springframework.jdbc.core.JdbcTemplate;

class StoredEpoch {
    JdbcTemplate jdbc;

    // The epoch goes back to 0.
    // expect: UnfencedClaim
    int giveBack(long job, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE jobs SET status = 'pending', lease_epoch = ? WHERE id = ? AND lease_epoch = ?", 0L, job, epoch);
    }
}
