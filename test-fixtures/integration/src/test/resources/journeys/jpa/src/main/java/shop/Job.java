package shop;

import jakarta.persistence.*;
import java.time.Instant;

@Entity
@Table(name = "outbox_job")
public class Job {
    enum Status { PENDING, RUNNING, DONE, FAILED, CANCELLED }

    @Id long id;
    long parcelId;
    @Enumerated(EnumType.STRING) Status status;
    int attempts;
    Instant lockedAt;
}
