package cases.querydsl;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

@Entity
@Immutable
@Table(name = "inventory")
public class Crate {

    @Id
    String sku;

    int quantity;

    @Column(name = "writer_epoch")
    long epoch;
}
