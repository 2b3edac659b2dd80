package cases.lombok;

import jakarta.persistence.*;
import java.util.List;
import lombok.*;

@Entity
@Getter
@Builder
@NoArgsConstructor
class Vendor {
    @Id
    private Long id;
    private String name;
    @OneToMany
    private List<Shelf> shelves;
    @OneToOne
    private Shelf main;
    @OneToMany
    private List<Street> streets;
    @OneToOne
    private Street home;
}
