package shop;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
public class Account {
    @Id long id;
    long balance;

    public void setBalance(long balance) {
        this.balance = balance;
    }
}
