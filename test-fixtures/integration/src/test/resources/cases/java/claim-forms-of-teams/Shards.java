package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;

class Shards {
    record Shard(long id, @FencingEpoch long generation) {}

    static final long FIRST = 1;
    static final long SECOND = 2;
    static final String ADD = "INSERT INTO shards (id, generation, address) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";

    JdbcTemplate jdbc;

    // expect: none
    @ClaimStatement
    Optional<Shard> add(long id, String address) {
        return jdbc.update(ADD, id, FIRST, address) == 1 ? Optional.of(new Shard(id, FIRST)) : Optional.empty();
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    Optional<Shard> returnsTheSuccessorsEpoch(long id, String address) {
        return jdbc.update(ADD, id, FIRST, address) == 1 ? Optional.of(new Shard(id, SECOND)) : Optional.empty();
    }

    // expect: FencedResultIgnored
    @ClaimStatement
    Shard theLoserGoesOn(long id, String address) {
        jdbc.update(ADD, id, FIRST, address);
        return new Shard(id, FIRST);
    }

    // expect: none
    @ClaimStatement
    long returnsTheLiteral(long id, String address) {
        return jdbc.update(ADD, id, 1, address) == 1 ? 1 : 0;
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    long returnsAnotherLiteral(long id, String address) {
        return jdbc.update(ADD, id, 1, address) == 1 ? 2 : 0;
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    long raisesAndReturnsAConstant(long id) {
        String sql = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending'";
        return jdbc.update(sql, id) == 1 ? 1L : -1;
    }

    // expect: UnfencedClaim
    int isNoClaim(long id, String address) {
        return jdbc.update(ADD, id, FIRST, address);
    }
}
