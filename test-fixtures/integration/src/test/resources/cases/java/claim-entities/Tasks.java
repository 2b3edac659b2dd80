package example;

import dev.fencing.annotations.FencingEpoch;
import java.time.Instant;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.query.Param;

public interface Tasks extends JpaRepository<Task, Long> {

    // expect: none
    @Modifying
    @Query("update Task t set t.phase = example.Task$Phase.DONE where t.id = :id and t.claimCount = :epoch")
    int finish(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);

    // expect: none
    @Modifying
    @Query("update Task t set t.phase = example.Task.Phase.WAITING"
            + " where t.phase = example.Task.Phase.RUNNING and t.heldUntil < current_timestamp")
    int reap();

    // expect: none
    @Modifying
    @Query("delete from Task t where t.phase = example.Task.Phase.DONE")
    int purge();

    // expect: UnfencedAcknowledgement
    @Modifying
    @Query("update Task t set t.heldUntil = :until where t.id = :id")
    int renew(@Param("id") long id, @Param("until") Instant until);

    // Spring Data selects the rows, and then deletes each by its id.
    // expect: UnfencedAcknowledgement
    void deleteByPhase(Task.Phase phase);
}
