package example;

import dev.fencing.annotations.FencingEpoch;
import java.sql.Timestamp;
import java.time.Instant;
import org.springframework.jdbc.core.JdbcTemplate;

class Renewals {
    static final String RENEW =
            "UPDATE jobs SET lease_expires_at = ? WHERE id = ? AND status = 'claimed' AND lease_epoch = ? AND lease_expires_at < ?";

    JdbcTemplate jdbc;

    // expect: none
    boolean neverShortens(long id, @FencingEpoch long epoch, Instant end) {
        Timestamp until = Timestamp.from(end);
        return jdbc.update(RENEW, until, id, epoch, until) == 1;
    }

    // expect: UnfencedClaim
    boolean takesAnExpiredLease(long id, @FencingEpoch long epoch, Timestamp until, Timestamp now) {
        return jdbc.update(RENEW, until, id, epoch, now) == 1;
    }

    // expect: UnfencedClaim
    boolean comparesAnotherValueOfOneVariable(long id, @FencingEpoch long epoch, Timestamp time, Timestamp now) {
        return jdbc.update(RENEW, time, id, epoch, time = now) == 1;
    }

    // expect: none
    int releasesExpiredAndMissingLeases(Timestamp now) {
        return jdbc.update(
                "UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND (lease_expires_at IS NULL OR lease_expires_at <= ?)",
                now);
    }

    // expect: UnfencedAcknowledgement
    int completesWhateverHasNoLease(long id) {
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_expires_at IS NULL", id);
    }

    // expect: UnfencedAcknowledgement
    int completesItsJobUnlessALeaseRuns(long id) {
        return jdbc.update(
                "UPDATE jobs SET status = 'done' WHERE id = ? AND (lease_expires_at IS NULL OR lease_expires_at < CURRENT_TIMESTAMP)",
                id);
    }

    // expect: UnfencedAcknowledgement
    int deletesExpiredAndMissingLeases() {
        return jdbc.update("DELETE FROM jobs WHERE lease_expires_at IS NULL OR lease_expires_at < CURRENT_TIMESTAMP");
    }
}
