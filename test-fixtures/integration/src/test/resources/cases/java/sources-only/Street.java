package cases.lombok;

import jakarta.persistence.*;

@Entity
class Street {
    @Id
    Long id;
}
