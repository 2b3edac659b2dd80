package example;

import jakarta.persistence.*;
import java.time.Instant;

@Entity
public class Task {
    public enum Phase {
        WAITING,
        RUNNING,
        DONE
    }

    @Id
    @GeneratedValue
    Long id;

    @Enumerated(EnumType.STRING)
    @Column(name = "state")
    Phase phase = Phase.WAITING;

    @Column(name = "generation")
    long claimCount;

    Instant heldUntil;

    @Transient
    int progress;

    void finish() {
        phase = Phase.DONE;
    }
}
