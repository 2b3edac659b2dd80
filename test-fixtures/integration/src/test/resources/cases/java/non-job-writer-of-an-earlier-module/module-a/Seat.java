package com.example.hall;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
public class Seat {
    @Id public long id;
    public String holder;
    public int price;
}
