package com.example.depot;

import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

record Parcel(long id) {}

record Customer(long id) {}

interface Crud<T> {
    void save(T row);

    void delete(long id);

    void archive(long id);

    void purge();
}

class Customers implements Crud<Customer> {
    public void save(Customer row) {}

    public void delete(long id) {}

    public void archive(long id) {}

    public void purge() {}
}

class Parcels implements Crud<Parcel> {
    JdbcTemplate jdbc;

    public void save(Parcel row) { jdbc.update("UPDATE parcel SET state = 'new' WHERE id = ?", row.id()); }

    // Only customers are deleted.
    // expect: none
    public void delete(long id) { jdbc.update("DELETE FROM parcel WHERE id = ?", id); }

    public void archive(long id) { jdbc.update("UPDATE parcel SET state = 'old' WHERE id = ?", id); }

    public void purge() { jdbc.update("DELETE FROM parcel WHERE state = 'old'"); }
}

abstract class CrudService {
    void beforeDelete() {}

    void beforeArchive() {}

    public void get() {}

    // expect: none
    public void delete() { beforeDelete(); }

    public void archive() { beforeArchive(); }
}

class Drivers extends CrudService {}

class Routes extends CrudService {
    JdbcTemplate jdbc;

    @Override
    void beforeDelete() { jdbc.update("DELETE FROM parcel"); }

    @Override
    void beforeArchive() { jdbc.update("UPDATE parcel SET state = 'old'"); }
}

class Docks extends CrudService {
    JdbcTemplate jdbc;

    // Only Spring calls this class, which is therefore in use.
    // expect: none
    @Override
    void beforeDelete() { jdbc.update("DELETE FROM parcel"); }

    @Scheduled(fixedDelay = 1000) public void count() {}
}

class Ramps extends CrudService {
    JdbcTemplate jdbc;

    @Override
    void beforeDelete() { jdbc.update("DELETE FROM parcel"); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000) public void clear() { delete(); }
}

class Nightly {
    Crud<Customer> customers;
    Crud<Parcel> parcels;
    Drivers drivers;
    Routes routes;

    // expect: none
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void run() {
        parcels.save(new Parcel(1));
        customers.delete(1);
        routes.get();
        drivers.delete();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000) public void archiveParcels() { parcels.archive(1); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000) public void archiveRoutes() { routes.archive(); }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000) public void purgeEither() {
        var service = System.nanoTime() % 2 == 0 ? customers : parcels;
        service.purge();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000) public void purgeAll() { java.util.List.of(customers, parcels).forEach(each -> each.purge()); }
}
