package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.*;
import java.util.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Entity
@Table(name = "jobs")
class Row {
    @Id Long id;
    String status;
    String worker;
    long leaseEpoch;
}

interface RowRepository extends JpaRepository<Row, Long> {
    String TAKE = "UPDATE Row r SET r.status = 'claimed', r.leaseEpoch = r.leaseEpoch + 1 WHERE r.status = 'pending' AND ";

    @Modifying(clearAutomatically = true)
    @Query(TAKE + "r.id = :id")
    int take(Long id);

    @Modifying(clearAutomatically = true)
    @Query(TAKE + "r.id IN :ids")
    int takeAll(List<Long> ids);

    @Modifying
    @Query("UPDATE Row r SET r.status = 'done' WHERE r.id = :id AND r.leaseEpoch = :epoch AND r.status = 'claimed'")
    int finish(Long id, @FencingEpoch long epoch);

    @Query(value = "SELECT id FROM jobs j WHERE j.status = 'pending' FOR UPDATE SKIP LOCKED", nativeQuery = true)
    List<Long> lockDue();

    List<Row> findByWorker(String worker);
}

@Service
@Transactional
class Entities {
    RowRepository rows;

    @ClaimStatement
    public List<Row> findsEachWonRow(List<Long> ids) {
        List<Row> won = new ArrayList<>();
        for (Long id : ids) {
            if (rows.take(id) == 1) {
                rows.findById(id).ifPresent(won::add);
            }
        }
        return won;
    }

    @ClaimStatement
    public List<Row> findsLockedRows() {
        List<Long> ids = rows.lockDue();
        return rows.takeAll(ids) == 0 ? List.of() : rows.findAllById(ids);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Row> findsCandidates(List<Long> ids) {
        return rows.takeAll(ids) == 0 ? List.of() : rows.findAllById(ids);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Row> findsByWorker(Long id, String worker) {
        return rows.take(id) == 0 ? List.of() : rows.findByWorker(worker);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Row> findsAll(Long id) {
        return rows.take(id) == 0 ? List.of() : rows.findAll();
    }

    public void claimsAnew() {
        for (int round = 0; round < 3; round++) {
            for (Row job : findsLockedRows()) {
                if (rows.finish(job.id, job.leaseEpoch) == 0) {
                    break;
                }
            }
        }
    }

    // expect: FencedOutSwallowed
    public void keepsItsOldClaim(Long id, @FencingEpoch long epoch) {
        for (int round = 0; round < 3; round++) {
            for (Row job : findsLockedRows()) {
                if (rows.finish(id, epoch) == 0) {
                    break;
                }
            }
        }
    }
}
