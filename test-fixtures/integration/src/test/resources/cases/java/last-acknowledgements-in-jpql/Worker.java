package example;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

enum Status { NEW, RUNNING, DONE, FAILED }

@Entity
@Table(name = "jobs")
class Job {
    @Id Long id;
    @Enumerated(EnumType.STRING) Status status;
    Instant leaseExpiresAt;
    long leaseEpoch;
}

interface Jobs extends JpaRepository<Job, Long> {

    @Modifying
    @Query("UPDATE Job j SET j.status = example.Status.DONE WHERE j.id = :id AND j.leaseEpoch = :epoch")
    int complete(Long id, @FencingEpoch long epoch);

    @Modifying
    @Query("UPDATE Job j SET j.status = FAILED WHERE j.id = :id AND j.leaseEpoch = :epoch")
    int fail(Long id, @FencingEpoch long epoch);

    @Modifying
    @Query("UPDATE Job j SET j.status = RUNNING, j.leaseExpiresAt = :until WHERE j.id = :id AND j.leaseEpoch = :epoch AND j.status = RUNNING")
    int renew(Long id, @FencingEpoch long epoch, Instant until);
}

class Worker {
    Jobs jobs;
    Runnable mail;

    public void finish(Long id, @FencingEpoch long epoch) {
        jobs.complete(id, epoch);
    }

    public void giveUp(Long id, @FencingEpoch long epoch) {
        jobs.fail(id, epoch);
    }

    public void finishAndMail(Long id, @FencingEpoch long epoch) {
        // expect: FencedResultIgnored
        jobs.complete(id, epoch);

        mail.run();
    }

    public void extend(Long id, @FencingEpoch long epoch, Instant until) {
        // expect: FencedResultIgnored
        jobs.renew(id, epoch, until);
    }
}
