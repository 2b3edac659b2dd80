package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class Claims {
    public record Job(long id, @FencingEpoch long epoch) {}

    public record Seen(long id, long leaseEpoch) {}

    static final String SET = "UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE ";
    static final String FREE = SET + "status = 'pending' AND ";
    static final String READ = "SELECT id, lease_epoch FROM jobs WHERE ";
    static final String LIST = "id IN <foreach collection='ids' item='id' open='(' separator=',' close=')'>#{id}</foreach>";
    static final RowMapper<Job> JOB = (row, n) -> new Job(row.getLong(1), row.getLong(2));

    @Mapper
    interface Rows {
        @Select("SELECT id FROM jobs WHERE status = 'pending' FOR UPDATE SKIP LOCKED")
        List<Long> lockDue();

        @Select(READ + "status = 'pending' LIMIT 1 FOR UPDATE")
        Seen lockNext();

        @Select(READ + "status = 'pending' LIMIT 1")
        Seen peek();

        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = #{next} WHERE id = #{id}")
        int store(@Param("id") long id, @Param("next") long next);

        // expect: UnfencedClaim
        @Update("UPDATE jobs SET status = 'claimed', lease_epoch = #{next} WHERE id = #{id}")
        int storeUnlocked(@Param("id") long id, @Param("next") long next);

        @Update("<script>" + FREE + LIST + "</script>")
        int takeAll(@Param("ids") List<Long> ids);

        @Select("<script>" + READ + LIST + "</script>")
        List<Job> findAll(@Param("ids") List<Long> ids);

        @Update(FREE + "id = #{id}")
        boolean take(Seen seen);

        @Select(READ + "id = #{id}")
        Job find(long id);
    }

    JdbcTemplate jdbc;
    JdbcClient client;
    NamedParameterJdbcTemplate named;
    Rows rows;

    @ClaimStatement
    public Optional<Job> storesLockedPlusOne() {
        Seen seen = rows.lockNext();
        if (seen == null) {
            return Optional.empty();
        }
        long next = seen.leaseEpoch() + 1;
        rows.store(seen.id(), next);
        return Optional.of(new Job(seen.id(), next));
    }

    // expect: EpochNotFromClaim
    @ClaimStatement
    public Job returnsLockedEpoch() {
        Seen seen = rows.lockNext();
        rows.store(seen.id(), seen.leaseEpoch() + 1);
        return new Job(seen.id(), seen.leaseEpoch());
    }

    @ClaimStatement
    public boolean storesUnlockedPlusOne() {
        Seen seen = rows.peek();
        return rows.storeUnlocked(seen.id(), seen.leaseEpoch() + 1) == 1;
    }

    @ClaimStatement
    public List<Job> readsLockedList() {
        List<Long> ids = rows.lockDue();
        if (ids.isEmpty() || rows.takeAll(ids) == 0) {
            return List.of();
        }
        return rows.findAll(ids);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> readsCandidates(List<Long> ids) {
        return rows.takeAll(ids) == 0 ? List.of() : rows.findAll(ids);
    }

    @ClaimStatement
    public List<Job> winsBoth(long first, long second) {
        if (jdbc.update(FREE + "id IN (?, ?)", first, second) != 2) {
            throw new IllegalStateException();
        }
        return jdbc.query(READ + "id IN (?, ?)", JOB, first, second);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> winsEither(long first, long second) {
        if (jdbc.update(FREE + "id IN (?, ?)", first, second) == 0) {
            return List.of();
        }
        return jdbc.query(READ + "id IN (?, ?) AND status = 'claimed'", JOB, first, second);
    }

    @ClaimStatement
    public Job triesUntilNoneIsLeft() {
        for (Seen seen = rows.peek(); seen != null; seen = rows.peek()) {
            if (rows.take(seen)) {
                return rows.find(seen.id());
            }
        }
        return null;
    }

    // expect: FencedResultIgnored
    @ClaimStatement
    public Job runsOutOfRetries(Seen seen) {
        for (int i = 0; i < 3; i++) {
            if (rows.take(seen)) {
                break;
            }
        }
        return rows.find(seen.id());
    }

    @ClaimStatement
    public List<Job> filtersByReference(List<Seen> candidates) {
        return candidates.stream().filter(each -> rows.take(each)).map(Seen::id).map(rows::find).toList();
    }

    @ClaimStatement
    public Optional<Job> bindsByName(long id) {
        int count = client.sql(FREE + "id = :id").param("id", id).update();
        return count == 0 ? Optional.empty() : client.sql(READ + "id = ?").param(id).query(JOB).optional();
    }

    @ClaimStatement
    public Job sharesParameters(long id) {
        var parameters = new MapSqlParameterSource().addValue("id", id);
        return named.update(FREE + "id = :id", parameters) == 1 ? named.queryForObject(READ + "id = :id", parameters, JOB) : null;
    }

    @ClaimStatement
    public Job takesParameters(Map<String, Object> key) {
        return named.update(FREE + "id = :id", key) == 1 ? named.queryForObject(READ + "id = :id", key, JOB) : null;
    }
}

class Batches {
    record Job(long id, @FencingEpoch long epoch) {}

    @ClaimStatement
    public List<Job> batchesEach(Connection connection, List<Long> ids) throws SQLException {
        connection.setAutoCommit(false);
        PreparedStatement take = connection.prepareStatement(Claims.FREE + "id = ?");
        for (long id : ids) {
            take.setLong(1, id);
            take.addBatch();
        }
        for (int count : take.executeBatch()) {
            if (count != 1) {
                throw new IllegalStateException();
            }
        }
        PreparedStatement query = connection.prepareStatement(Claims.READ + "id = ANY (?)");
        query.setObject(1, ids.toArray());
        List<Job> jobs = new ArrayList<>();
        ResultSet row = query.executeQuery();
        while (row.next()) {
            jobs.add(new Job(row.getLong(1), row.getLong(2)));
        }
        connection.commit();
        return jobs;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Job> batchesSome(Connection connection, List<Long> ids) throws SQLException {
        connection.setAutoCommit(false);
        PreparedStatement take = connection.prepareStatement(Claims.FREE + "id = ?");
        for (long id : ids) {
            if (id % 2 == 0) {
                continue;
            }
            take.setLong(1, id);
            take.addBatch();
        }
        for (int count : take.executeBatch()) {
            if (count != 1) {
                throw new IllegalStateException();
            }
        }
        PreparedStatement query = connection.prepareStatement(Claims.READ + "id = ANY (?)");
        query.setObject(1, ids.toArray());
        List<Job> jobs = new ArrayList<>();
        ResultSet row = query.executeQuery();
        while (row.next()) {
            jobs.add(new Job(row.getLong(1), row.getLong(2)));
        }
        connection.commit();
        return jobs;
    }
}
