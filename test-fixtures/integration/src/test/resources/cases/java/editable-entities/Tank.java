package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.hibernate.annotations.ColumnTransformer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@Entity
@FencedTable(comparison = EpochComparison.REENTRANT)
class Tank {
    @Id long id;
    String label;
    int level;
    @Column(insertable = false) @ColumnTransformer(write = "GREATEST(writer_epoch, ?)") long writerEpoch;
}

@Entity
@FencedTable(comparison = EpochComparison.REENTRANT)
class Silo {
    @Id long id;
    String label;
    @Column(updatable = false) int level;
    @Column(insertable = false) @ColumnTransformer(write = "GREATEST(writer_epoch, ?)") long writerEpoch;
}

class Levels {
    JdbcTemplate jdbc;

    @FencedWrite
    int fillTank(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE tank SET level = 1, writer_epoch = ? WHERE id = ? AND writer_epoch <= ?", epoch, id, epoch);
    }

    @FencedWrite
    int fillSilo(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE silo SET level = 1, writer_epoch = ? WHERE id = ? AND writer_epoch <= ?", epoch, id, epoch);
    }
}

@Transactional
@NonJobWriter(tables = {"tank", "silo"}, reason = "the form")
class Labels {
    EntityManager entities;

    public void undoesTheJob(long id) {
        // expect: MutableFencedEntity
        entities.find(Tank.class, id).label = "full";
    }

    public void locksFirst(long id) {
        entities.find(Tank.class, id, LockModeType.PESSIMISTIC_WRITE).label = "full";
    }

    public void leavesTheColumnOut(long id) {
        entities.find(Silo.class, id).label = "full";
    }
}
