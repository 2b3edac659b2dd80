package cases.generic;

import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

@Entity
@Immutable
@Table(name = "inventory")
@FencedTable
public class Stock {
    @Id
    private Long id;
    private int quantity;
    @Column(name = "writer_epoch")
    private long writerEpoch;
}
