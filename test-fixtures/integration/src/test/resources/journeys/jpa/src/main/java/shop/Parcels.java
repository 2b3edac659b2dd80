package shop;

import org.springframework.data.jpa.repository.*;

public interface Parcels extends JpaRepository<Parcel, Long> {}
