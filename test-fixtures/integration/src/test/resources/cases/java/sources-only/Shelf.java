package cases.lombok;

import jakarta.persistence.*;
import lombok.*;
import org.hibernate.annotations.Immutable;

@Entity
@Immutable
@Data
@Builder(toBuilder = true)
@Table(name = "inventory")
class Shelf {
    @Id
    private Long id;
    private int quantity;
}
