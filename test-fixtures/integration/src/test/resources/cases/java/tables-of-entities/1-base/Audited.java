package cases.base;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;

@MappedSuperclass
@FencedTable(fence = Fence.TRANSACTION)
public abstract class Audited {
    @Id public Long id;
    public long amount;
}
