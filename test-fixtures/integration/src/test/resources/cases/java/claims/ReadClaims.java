package cases.claims;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Jobs that are made of rows: a claim's own row has its epoch, any other may have that of a newer claim. */
class ReadClaims {

    private static final String CLAIM =
            "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'ready'";
    private static final String READ = "SELECT id, lease_epoch AS epoch FROM jobs";

    record Job(long id, @FencingEpoch long epoch) {}

    record Listed(long id, long epoch) {}

    private final JdbcTemplate jdbc;
    private final JdbcClient client;

    ReadClaims(JdbcTemplate jdbc, JdbcClient client) {
        this.jdbc = jdbc;
        this.client = client;
    }

    List<Job> read() {
        // expect: none
        return jdbc.query(READ, new DataClassRowMapper<>(Job.class));
    }

    Optional<Job> readOne() {
        // expect: none
        return client.sql(READ).query(Job.class).optional();
    }

    List<Job> readByHand() {
        // expect: none
        return jdbc.query(READ, (row, i) -> new Job(row.getLong(1), row.getLong(2)));
    }

    void present(@FencingEpoch long epoch) {}

    void presentRead() {
        // expect: EpochNotFromClaim
        present(read().get(0).epoch());

        // expect: EpochNotFromClaim
        present(readOne().orElseThrow().epoch());

        // expect: EpochNotFromClaim
        readByHand().forEach(job -> present(job.epoch()));
    }

    List<Listed> list() {
        // expect: none
        return jdbc.query(READ, new DataClassRowMapper<>(Listed.class));
    }

    @ClaimStatement
    List<Job> claim(long id) {
        // expect: none
        return jdbc.query(CLAIM + " RETURNING id, lease_epoch AS epoch", new DataClassRowMapper<>(Job.class), id);
    }

    @ClaimStatement
    long byClock(long id) {
        // expect: EpochNotFromClaim
        return jdbc.update(CLAIM, id) == 1 ? Instant.now().toEpochMilli() : 0;
    }

    @ClaimStatement
    long byStatement(long id) {
        // expect: none
        Long epoch = jdbc.queryForObject(CLAIM + " RETURNING lease_epoch", Long.class, id);
        return epoch == null ? 0 : epoch;
    }
}
