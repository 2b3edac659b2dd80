package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.SQLDelete;
import org.hibernate.annotations.SQLRestriction;

@Entity
@DynamicUpdate
@FencedTable(value = "report", comparison = EpochComparison.REENTRANT)
@SQLDelete(sql = "UPDATE report SET deleted = true WHERE id = ?")
@SQLRestriction("deleted = false")
public class Report {
    @Id long id;
    String title;
    @Column(updatable = false) String content;
}
