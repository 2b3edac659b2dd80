package example;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.*;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
public class Wallet {
    @Id long id;
    long balance;
}
