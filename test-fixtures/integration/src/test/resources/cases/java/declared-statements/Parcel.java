package com.example.depot;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import org.hibernate.annotations.SQLDelete;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
@NamedQuery(name = "Parcel.close", query = "update Parcel p set p.open = false")
public class Parcel {
    @Id long id;
    boolean open;
}

// Deleting a label is not checked, because its table is not fenced.
// expect: UnfencedWrite
@Entity
@SQLDelete(sql = "UPDATE parcel SET open = false WHERE label = ?")
class Label {
    @Id long id;
}
