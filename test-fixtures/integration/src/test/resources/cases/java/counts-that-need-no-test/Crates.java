package example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.FencingToken;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Mapper
interface CrateRows {
    @FencedWrite("crate")
    @Insert("INSERT INTO crate (id, writer_epoch) VALUES (#{id}, #{epoch})")
    int add(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);

    @FencedWrite("crate")
    @Insert("INSERT INTO crate (id, writer_epoch) VALUES (#{id}, #{epoch}) ON CONFLICT (id)"
            + " DO UPDATE SET writer_epoch = EXCLUDED.writer_epoch WHERE crate.writer_epoch < EXCLUDED.writer_epoch")
    int put(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);
}

interface Stamps {
    int stampOrThrow(long id, FencingToken token);

    @FencedWrite("crate")
    int stamp(long id, FencingToken token);

    int add(long id, FencingToken token);
}

@Service
class JdbcStamps implements Stamps {
    JdbcTemplate jdbc;
    CrateRows rows;

    @FencedWrite("crate")
    public int stampOrThrow(long id, FencingToken token) {
        int count = stamp(id, token);
        if (count == 0) {
            throw new IllegalStateException();
        }
        return count;
    }

    @FencedWrite("crate")
    public int stamp(long id, FencingToken token) {
        return jdbc.update("UPDATE crate SET writer_epoch = ? WHERE id = ? AND writer_epoch < ?", token.epoch(), id, token.epoch());
    }

    @FencedWrite("crate")
    public int add(long id, FencingToken token) {
        return rows.add(id, token.epoch());
    }
}

@Service
public class Crates {
    CrateRows rows;
    Stamps stamps;

    // expect: none
    @FencedJob(value = "plainInsert", transactions = FencedJob.Transactions.ONE)
    public void plainInsert() {
        FencingToken token = CurrentJob.execution().orElseThrow().token();
        rows.add(1, token.epoch());
    }

    // expect: none
    @FencedJob(value = "plainInsertOfAService", transactions = FencedJob.Transactions.ONE)
    public void plainInsertOfAService() {
        FencingToken token = CurrentJob.execution().orElseThrow().token();
        stamps.add(1, token);
    }

    // expect: FencedResultIgnored
    @FencedJob(value = "upsert", transactions = FencedJob.Transactions.ONE)
    public void upsert() {
        FencingToken token = CurrentJob.execution().orElseThrow().token();
        rows.put(1, token.epoch());
    }

    // expect: none
    @FencedJob(value = "implementationThrows", transactions = FencedJob.Transactions.ONE)
    public void implementationThrows() {
        FencingToken token = CurrentJob.execution().orElseThrow().token();
        stamps.stampOrThrow(1, token);
    }

    // expect: FencedResultIgnored
    @FencedJob(value = "implementationReturns", transactions = FencedJob.Transactions.ONE)
    public void implementationReturns() {
        FencingToken token = CurrentJob.execution().orElseThrow().token();
        stamps.stamp(1, token);
    }
}
