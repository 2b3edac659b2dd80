package cases.relations;

import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.PreUpdate;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.SQLDelete;

// expect: none
@Entity
@Immutable
@FencedTable
@SQLDelete(sql = "UPDATE seat SET deleted = true WHERE id = ?")
@NamedQuery(name = "Seat.all", query = "select s from Seat s")
class Seat {
    @Id
    Long id;

    String holder;

    boolean deleted;

    long writerEpoch;

    @PreUpdate
    void touched() {}
}
