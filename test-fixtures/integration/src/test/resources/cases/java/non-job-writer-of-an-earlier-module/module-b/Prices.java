package com.example.pricing;

import com.example.hall.Seat;
import dev.fencing.annotations.FencedJob;
import jakarta.persistence.EntityManager;

public class Prices {
    EntityManager entities;

    // The update writes every column, so it also restores the old holder.
    // expect: UnlockedRead
    @FencedJob(value = "prices", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void raise(long id) {
        entities.find(Seat.class, id).price++;
    }
}
