import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Claims {
    private JdbcTemplate jdbc;

    // expect: UnfencedClaim
    @ClaimStatement
    long sequenceOnly() {
        return jdbc.queryForObject("select nextval('epochs')", Long.class);
    }

    // expect: none
    @ClaimStatement(externalArbiter = "acquire_lease() takes the lease and increments its epoch")
    long external() {
        return jdbc.queryForObject("select acquire_lease()", Long.class);
    }

    // expect: none
    @ClaimStatement
    long inHelper(long id) {
        return take(id);
    }

    private long take(long id) {
        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1"
                + " WHERE id = ? AND status = 'ready' RETURNING lease_epoch", Long.class, id);
    }
}
