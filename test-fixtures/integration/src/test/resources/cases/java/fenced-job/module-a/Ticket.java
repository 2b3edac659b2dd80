package com.example.desk;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
public class Ticket {
    @Id
    private Long id;

    @Version
    private long version;

    private boolean closed;

    public void close() {
        closed = true;
    }
}
