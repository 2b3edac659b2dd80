package example;

import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.LeaseKind;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;

@Entity
@ClaimTable(value = "beat", leaseColumn = "marked_at", leaseKind = LeaseKind.HEARTBEAT)
public class Beat {
    @Id
    Long id;

    String status;
    long leaseEpoch;
    Instant markedAt;
}
