package com.example.hall;

import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.EntityManager;
import org.springframework.transaction.annotation.Transactional;

@NonJobWriter(tables = "seat", reason = "sales")
public class BoxOffice {
    EntityManager entities;

    @Transactional
    public void sell(long id, String buyer) {
        entities.find(Seat.class, id).holder = buyer;
    }
}
