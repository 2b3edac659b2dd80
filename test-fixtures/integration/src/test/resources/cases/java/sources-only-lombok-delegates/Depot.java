package com.example.depot;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import lombok.experimental.Delegate;
import org.springframework.data.jpa.repository.*;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.CrudRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.*;
import org.springframework.web.bind.annotation.*;

@Service
class Parcels implements Counting {
    JdbcTemplate jdbc;

    public void count() {}

    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }
}

@Entity
class Parcel {
    @Id Long id;
    String state;
}

interface ParcelRows extends CrudRepository<Parcel, Long> {
    @Modifying @Query("DELETE FROM Parcel p WHERE p.state = 'closed'") void purge();
}

interface Closing { void close(); }

@Service class Facade { @Delegate Parcels parcels; }

@Service class Adapter implements Closing { @Delegate Parcels parcels; }

@Service @Async class Later { @Delegate Parcels parcels; }

@Service class Store { @Delegate ParcelRows rows; }

@Service
class Disabled {
    @Delegate(excludes = Closing.class) Parcels parcels;

    public void close() {}
}

interface Counting { void count(); }

class Idle implements Closing {
    public void close() {}
}

@Service
class Split {
    @Delegate(types = Closing.class) Idle idle;
    @Delegate(types = Counting.class) Parcels parcels;
}

@RestController
class Desk {
    Parcels parcels;
    Facade facade;
    Store store;

    // expect: none
    @PostMapping
    public void all(Parcel parcel) {
        parcels.close();
        facade.close();
        store.purge();
        store.deleteAll();
    }
}

@Service
class Nightly {
    Facade facade;
    Closing closing;
    Later later;
    Store store;
    Disabled disabled;
    Split split;

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") public void service() { facade.close(); }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") public void port() { closing.close(); }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") public void query() { store.purge(); }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") public void inherited() { store.deleteById(1L); }

    // expect: none
    @Scheduled(cron = "@daily") public long reads() { return store.count(); }

    // expect: none
    @Scheduled(cron = "@daily") public void ownMethod() { disabled.close(); }

    // expect: none
    @Scheduled(cron = "@daily") public void otherDelegate() { split.close(); }

    // expect: none
    @FencedJob(value = "leased", transactions = FencedJob.Transactions.EACH)
    public void leased() {
        facade.close();
        closing.close();
        store.purge();
        store.deleteById(1L);
    }

    // expect: UnfencedWrite
    @FencedJob(value = "later", transactions = FencedJob.Transactions.EACH)
    public void onAnotherThread() { later.close(); }
}
