package com.example.depot;

import dev.fencing.annotations.*;
import java.util.*;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.*;

@Configuration
@Import(Imported.class)
class Pools {
    @Bean @Primary DataSource shopPool() { return new DriverManagerDataSource("jdbc:h2:mem:shop"); }
    @Bean DataSource depotPool() { return new DriverManagerDataSource("jdbc:h2:mem:depot"); }
    @Bean JdbcTemplate shopJdbc(@Qualifier("shopPool") DataSource pool) { return new JdbcTemplate(pool); }
    @Bean JdbcTemplate depotJdbc(@Qualifier("depotPool") DataSource pool) { return new JdbcTemplate(pool); }
}

// Spring creates no bean of an abstract class, whatever its annotations.
@Repository
abstract class Dao {
    protected final JdbcTemplate jdbc;
    protected JdbcTemplate inherited;

    Dao(JdbcTemplate jdbc) { this.jdbc = jdbc; }
}

class Registry {
    static final List<JdbcTemplate> all = new ArrayList<>();
    static final List<JdbcTemplate> spare = new ArrayList<>();
    static JdbcTemplate fallback;
}

@Repository
class DepotDao extends Dao {
    @Autowired @Qualifier("shopJdbc") JdbcTemplate second;

    protected static JdbcTemplate shared;
    protected static JdbcTemplate last;
    protected static final List<JdbcTemplate> all = new ArrayList<>();
    protected final List<JdbcTemplate> targets = new ArrayList<>();
    protected final JdbcTemplate copy;
    protected JdbcTemplate lateCopy;
    protected JdbcTemplate lent;
    protected JdbcTemplate given;
    protected JdbcTemplate kept;
    protected final JdbcTemplate compared;
    protected final List<JdbcTemplate> spare = Registry.spare;

    DepotDao(@Qualifier("depotJdbc") JdbcTemplate template) {
        super(template);
        copy = jdbc;
        last = template;
        all.add(jdbc);
        compared = template;
        inherited = template;
        keep(template);
        spare.add(template);
        Registry.all.add(template);
        Registry.fallback = template;
    }

    @Autowired void init() { this.lateCopy = jdbc; }
    void addTo(DepotDao other) { other.targets.add(jdbc); }
    void share() { shared = jdbc; }
    void lendTo(DepotDao other) { other.lent = jdbc; }
    void giveTo(DepotDao other) { given = jdbc; other.take(jdbc); }
    private void keep(JdbcTemplate template) { kept = template; }
    Session session() { return new Session(); }
    void take(JdbcTemplate template) { given = template; }
    boolean hasPoolOf(DepotDao other) { return compared == other.compared; }
    List<JdbcTemplate> registered() { return Registry.all; }
    JdbcTemplate first() { return jdbc; }
    JdbcTemplate second() { return second; }
    void byCopy() { copy.update("UPDATE parcel SET weight = 14"); }
    void byInheritedHere() { inherited.update("UPDATE parcel SET weight = 31"); }
    void byKeptHere() { kept.update("UPDATE parcel SET weight = 32"); }
    void byFirst() { first().update("UPDATE parcel SET weight = 11"); }

    class Session {
        JdbcTemplate template() { return copy; }
    }

    @Repository
    static class NestedShop extends Dao {
        NestedShop(@Qualifier("shopJdbc") JdbcTemplate jdbc) { super(jdbc); }

        void write() { jdbc.update("UPDATE parcel SET weight = 9"); }
    }

    @Repository
    static class NestedDepot extends Dao {
        NestedDepot(@Qualifier("depotJdbc") JdbcTemplate jdbc) { super(jdbc); }

        void write() { jdbc.update("UPDATE parcel SET weight = 10"); }
    }
}

@Repository
class ShopDao extends DepotDao {
    @Autowired DepotDao depotDao;

    ShopDao(@Qualifier("shopJdbc") JdbcTemplate jdbc) { super(jdbc); }

    void byOwn() { jdbc.update("UPDATE parcel SET weight = 1"); }
    void byOwnCopy() { copy.update("UPDATE parcel SET weight = 15"); }
    void byEitherCopy(boolean own) { (own ? copy : depotDao.copy).update("UPDATE parcel SET weight = 16"); }
    void byShared() { shared.update("UPDATE parcel SET weight = 17"); }
    void byLent() { lent.update("UPDATE parcel SET weight = 18"); }
    void byLast() { last.update("UPDATE parcel SET weight = 19"); }
    void byAll() { for (JdbcTemplate each : all) each.update("UPDATE parcel SET weight = 20"); }
    void byTargets() { for (JdbcTemplate each : targets) each.update("UPDATE parcel SET weight = 21"); }
    void byLateCopy() { lateCopy.update("UPDATE parcel SET weight = 22"); }
    void byGiven() { given.update("UPDATE parcel SET weight = 23"); }
    void byRegistry() { for (JdbcTemplate each : registered()) each.update("UPDATE parcel SET weight = 24"); }
    void bySpare() { for (JdbcTemplate each : spare) each.update("UPDATE parcel SET weight = 25"); }
    void byOwnOrFallback(boolean own) { (own ? copy : Registry.fallback).update("UPDATE parcel SET weight = 26"); }
    void byCompared() { compared.update("UPDATE parcel SET weight = 27"); }
    void byInherited() { inherited.update("UPDATE parcel SET weight = 28"); }
    void byKept() { kept.update("UPDATE parcel SET weight = 29"); }
    void byOwnOrSession(boolean own, DepotDao.Session session) { (own ? copy : session.template()).update("UPDATE parcel SET weight = 30"); }
    void byGetter() { first().update("UPDATE parcel SET weight = 12"); }
    void byGetterOrFirst(boolean own) { (own ? first() : depotDao.first()).update("UPDATE parcel SET weight = 13"); }
    void byOwnOrFirst(boolean own) { (own ? jdbc : depotDao.first()).update("UPDATE parcel SET weight = 3"); }
}

@Repository
class BorrowsSecond extends Dao {
    @Autowired DepotDao depotDao;

    BorrowsSecond(DepotDao depotDao) { super(depotDao.second()); }

    void byEither(boolean own) { (own ? jdbc : depotDao.second()).update("UPDATE parcel SET weight = 2"); }
    void write() { jdbc.update("UPDATE parcel SET weight = 4"); }
}

@Repository
class BorrowsFirst extends Dao {
    BorrowsFirst(DepotDao depotDao) { super(depotDao.first()); }

    void write() { jdbc.update("UPDATE parcel SET weight = 5"); }
}

interface Database {
    JdbcTemplate template();
}

class Imported implements Database {
    protected final JdbcTemplate jdbc;

    Imported(@Qualifier("depotJdbc") JdbcTemplate jdbc) { this.jdbc = jdbc; }

    @Override public JdbcTemplate template() { return jdbc; }
}

@Repository
class BelowImported extends Imported {
    @Autowired @Qualifier("com.example.depot.Imported") Imported base;
    @Autowired @Qualifier("com.example.depot.Imported") Database database;

    BelowImported(@Qualifier("shopJdbc") JdbcTemplate jdbc) { super(jdbc); }

    void byOwn() { jdbc.update("UPDATE parcel SET weight = 6"); }
    void byEither(boolean own) { (own ? jdbc : base.jdbc).update("UPDATE parcel SET weight = 7"); }
    void byInterface(boolean own) { (own ? jdbc : database.template()).update("UPDATE parcel SET weight = 8"); }
}

@Service
class Nightly {
    @Autowired ShopDao shop;
    @Autowired DepotDao depotDao;
    @Autowired BorrowsSecond borrowsSecond;
    @Autowired BorrowsFirst borrowsFirst;
    @Autowired BelowImported belowImported;
    @Autowired DepotDao.NestedShop nestedShop;
    @Autowired DepotDao.NestedDepot nestedDepot;

    @FencedJob(value = "shop", transactions = FencedJob.Transactions.EACH)
    public void onItsOwnPool() {
        // expect: none
        shop.byOwn();

        // expect: none
        shop.byGetter();

        // expect: none
        shop.byOwnCopy();

        // expect: none
        shop.byLateCopy();

        // expect: none
        shop.byCompared();

        // expect: none
        shop.byInherited();

        // expect: none
        shop.byKept();

        // expect: none
        borrowsSecond.write();

        // expect: none
        belowImported.byOwn();

        // expect: none
        borrowsSecond.byEither(false);

        // expect: none
        nestedShop.write();
    }

    @FencedJob(value = "depot", transactions = FencedJob.Transactions.EACH)
    public void onTheOtherPool() {
        // expect: UnfencedWrite
        shop.byOwnOrFirst(false);

        // expect: UnfencedWrite
        shop.byGetterOrFirst(false);

        // expect: UnfencedWrite
        depotDao.byFirst();

        // expect: UnfencedWrite
        shop.byEitherCopy(false);

        // expect: UnfencedWrite
        depotDao.byCopy();

        depotDao.share();
        // expect: UnfencedWrite
        shop.byShared();

        depotDao.lendTo(shop);
        // expect: UnfencedWrite
        shop.byLent();

        depotDao.addTo(shop);
        // expect: UnfencedWrite
        shop.byTargets();

        depotDao.giveTo(shop);
        // expect: UnfencedWrite
        shop.byGiven();

        // expect: UnfencedWrite
        shop.byRegistry();

        // expect: UnfencedWrite
        shop.bySpare();

        // expect: UnfencedWrite
        shop.byOwnOrFallback(false);

        // expect: UnfencedWrite
        shop.byOwnOrSession(false, depotDao.session());

        // expect: UnfencedWrite
        depotDao.byInheritedHere();

        // expect: UnfencedWrite
        depotDao.byKeptHere();

        // expect: UnfencedWrite
        shop.byLast();

        // expect: UnfencedWrite
        shop.byAll();

        // expect: UnfencedWrite
        borrowsFirst.write();

        // expect: UnfencedWrite
        belowImported.byEither(false);

        // expect: UnfencedWrite
        belowImported.byInterface(false);

        // expect: UnfencedWrite
        nestedDepot.write();
    }
}
