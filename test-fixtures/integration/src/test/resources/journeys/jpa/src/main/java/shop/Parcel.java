package shop;

import jakarta.persistence.*;

@Entity
@Table(name = "parcel")
public class Parcel {
    @Id long id;
    String label;
}
