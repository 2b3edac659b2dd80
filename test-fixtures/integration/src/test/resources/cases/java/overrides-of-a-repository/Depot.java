package com.example.depot;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.springframework.data.jpa.repository.support.SimpleJpaRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.*;
import org.springframework.web.bind.annotation.*;

@Service
class Parcels {
    JdbcTemplate jdbc;

    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }
}

@Entity class Label { @Id Long id; }

@Entity class Stamp { @Id Long id; }

@Repository
class Labels extends SimpleJpaRepository<Label, Long> implements AutoCloseable {
    Parcels parcels;

    Labels(EntityManager entities) { super(Label.class, entities); }

    // expect: none
    @Override public void delete(Label label) { parcels.close(); }

    // expect: UnfencedWrite
    @Override public void close() { parcels.close(); }
}

@Repository
class Stamps extends SimpleJpaRepository<Stamp, Long> {
    Parcels parcels;

    Stamps(EntityManager entities) { super(Stamp.class, entities); }

    // expect: UnknownEntryPoint
    @Override public void delete(Stamp stamp) { parcels.close(); }
}

@RestController
class Desk {
    Labels labels;
    Stamps stamps;

    @PostMapping
    public void all(Label label, Stamp stamp) {
        labels.delete(label);
        labels.deleteById(1L);
        labels.close();
        stamps.delete(stamp);
    }
}

@Service
class Nightly {
    Labels labels;
    Stamps stamps;

    @Scheduled(cron = "@daily")
    public void run() {
        labels.count();
        stamps.deleteById(1L);
    }
}
