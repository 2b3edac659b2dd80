package example;

import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.LeaseKind;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;

@Entity
@ClaimTable(value = "lease", leaseColumn = "marked_at", leaseKind = LeaseKind.EXPIRY)
public class Lease {
    @Id
    Long id;

    String status;
    long leaseEpoch;
    Instant markedAt;
}
