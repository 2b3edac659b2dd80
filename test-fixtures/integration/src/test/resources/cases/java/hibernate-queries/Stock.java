package cases.hql;

import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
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
    Long id;

    int quantity;

    @Embedded
    Fence fence;

    @Embeddable
    public static class Fence {
        @Column(name = "writer_epoch")
        long epoch;
    }
}
