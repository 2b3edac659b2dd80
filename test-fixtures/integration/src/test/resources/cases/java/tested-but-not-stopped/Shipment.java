package shop;

import jakarta.persistence.*;

@Entity
class Shipment {
    @Id
    long id;
}
