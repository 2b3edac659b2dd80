package cases.sessions;

import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.Immutable;

@Entity
@Immutable
@FencedTable
public class Seat {
    @Id
    private Long id;
    private String holder;
    @Column(name = "writer_epoch")
    private long writerEpoch;
}
