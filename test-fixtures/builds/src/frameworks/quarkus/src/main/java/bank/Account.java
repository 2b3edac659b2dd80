package bank;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
@FencedTable(value = "account", fence = Fence.TRANSACTION)
public class Account {
    @Id
    public long id;

    public long balance;
}
