import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Worker {
    JdbcTemplate jdbc;
    Desk desk;

    @ClaimStatement
    long claim(long id) {
        return jdbc.queryForObject(
                "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'new' RETURNING lease_epoch",
                Long.class,
                id);
    }

    long take() {
        return claim(1);
    }

    void giveUp(long id) {
        desk.cancel(id);
    }

    // expect: UnfencedAcknowledgement
    void afterClaim() {
        take();
        giveUp(1);
    }

    // expect: UnfencedAcknowledgement
    void withEpoch(@FencingEpoch long epoch) {
        desk.prioritise(1);
    }

    // expect: none
    void withEpochOfFreeRows(@FencingEpoch long epoch) {
        desk.purge();
    }

    // expect: none
    void request() {
        giveUp(1);
    }
}
