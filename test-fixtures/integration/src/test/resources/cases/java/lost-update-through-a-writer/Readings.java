package com.example.meters;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;

@Entity
class Meter {
    @Id long id;
    long reading;
}

@NonJobWriter(tables = "meter", reason = "corrections by staff")
class Readings {
    EntityManager entities;

    public void reset(long id) { entities.find(Meter.class, id).reading = 0; }

    public void advance(Meter meter) { meter.reading++; }
}

class Estimates {
    EntityManager entities;
    Readings readings;

    // expect: UnlockedRead
    @FencedJob(value = "unlocked", transactions = FencedJob.Transactions.ONE) public void unlocked() { readings.advance(entities.find(Meter.class, 1L)); }

    // expect: none
    @FencedJob(value = "locked", transactions = FencedJob.Transactions.ONE) public void locked() { readings.advance(entities.find(Meter.class, 1L, LockModeType.PESSIMISTIC_WRITE)); }
}
