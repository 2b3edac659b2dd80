package example;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

@Entity
@Table(name = "parcel")
class Shipment {}

@Entity
class Remark {}
