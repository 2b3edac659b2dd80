package com.example.depot;

import dev.fencing.annotations.FencedJob;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;

abstract class Step {
    static final List<Step> ALL = new ArrayList<>();

    Step() { ALL.add(this); }

    public abstract void perform();

    // expect: UnproxiedJob, UnfencedWrite
    static void performAll() { for (Step each : ALL) { each.perform(); } }
}

class Announcing extends Step {
    @Override @FencedJob(value = "announcing", transactions = FencedJob.Transactions.ONE) public void perform() {}
}

class Closing extends Step {
    @PersistenceContext EntityManager entities;

    @Override @FencedJob(value = "closing", transactions = FencedJob.Transactions.ONE) public void perform() { entities.createNativeQuery("DELETE FROM parcel").executeUpdate(); }
}

class Archive {
    @PersistenceContext(unitName = "archive") EntityManager entities;

    // Only persistence.xml has the pool of this unit.
    @Bean LocalContainerEntityManagerFactoryBean archiveEntities() {
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setPersistenceUnitName("archive");
        return factory;
    }

    // expect: UnfencedWrite
    @FencedJob(value = "archive", transactions = FencedJob.Transactions.ONE) public void clear() { entities.createNativeQuery("DELETE FROM parcel").executeUpdate(); }
}
