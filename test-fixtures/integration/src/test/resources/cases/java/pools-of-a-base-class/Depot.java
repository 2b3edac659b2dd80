package com.example.depot;

import dev.fencing.annotations.*;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.*;

@Configuration
class Pools {
    @Bean @Primary DataSource shopPool() { return new DriverManagerDataSource("jdbc:h2:mem:shop"); }
    @Bean DataSource depotPool() { return new DriverManagerDataSource("jdbc:h2:mem:depot"); }
    @Bean JdbcTemplate shopJdbc(@Qualifier("shopPool") DataSource pool) { return new JdbcTemplate(pool); }
    @Bean JdbcTemplate depotJdbc(@Qualifier("depotPool") DataSource pool) { return new JdbcTemplate(pool); }
}

abstract class Dao {
    protected final JdbcTemplate jdbc;

    Dao(JdbcTemplate jdbc) { this.jdbc = jdbc; }

    JdbcTemplate jdbc() { return jdbc; }
}

abstract class NamedDao extends Dao {
    NamedDao(String name, JdbcTemplate jdbc) { super(jdbc); }
}

class Statements {
    static void clear(JdbcTemplate jdbc) { jdbc.update("DELETE FROM parcel"); }
    static void empty(JdbcTemplate jdbc) { jdbc.update("DELETE FROM parcel WHERE weight = 0"); }
}

@Repository
class ShopDao extends Dao {
    ShopDao(@Qualifier("shopJdbc") JdbcTemplate jdbc) { super(jdbc); }

    void byField() { jdbc.update("UPDATE parcel SET weight = 1"); }
    void byGetter() { jdbc().update("UPDATE parcel SET weight = 2"); }
    void byHelper() { Statements.clear(jdbc); }
    void byOtherDao(DepotDao other) { other.jdbc().update("UPDATE parcel SET weight = 7"); }
    void byEither(boolean own, DepotDao other) { (own ? jdbc : first(other)).update("UPDATE parcel SET weight = 10"); }
    private static JdbcTemplate first(DepotDao other) { return second(other); }
    private static JdbcTemplate second(DepotDao other) { return third(other); }
    private static JdbcTemplate third(DepotDao other) { return other.jdbc(); }
}

@Repository
class DepotDao extends Dao {
    DepotDao(@Qualifier("depotJdbc") JdbcTemplate jdbc) { super(jdbc); }

    void byField() { jdbc.update("UPDATE parcel SET weight = 3"); }
    void byGetter() { jdbc().update("UPDATE parcel SET weight = 4"); }
    void byHelper() { Statements.empty(jdbc); }
}

@Repository
class NamedShopDao extends NamedDao {
    NamedShopDao(@Qualifier("shopPool") DataSource pool) { super("parcels", new JdbcTemplate(pool)); }

    void byField() { jdbc.update("UPDATE parcel SET weight = 5"); }
}

@Repository
class NamedDepotDao extends NamedDao {
    NamedDepotDao(@Qualifier("depotPool") DataSource pool) { super("parcels", new JdbcTemplate(pool)); }

    void byField() { jdbc.update("UPDATE parcel SET weight = 6"); }
}

@Repository
class Archive {
    protected final JdbcTemplate jdbc;

    Archive(@Qualifier("depotJdbc") JdbcTemplate jdbc) { this.jdbc = jdbc; }
}

@Repository
class ShopArchive extends Archive {
    @Autowired Archive archive;

    ShopArchive(@Qualifier("shopJdbc") JdbcTemplate jdbc) { super(jdbc); }

    void byEither(boolean own) { (own ? jdbc : archive.jdbc).update("UPDATE parcel SET weight = 9"); }
}

@Service
class Nightly {
    @Autowired ShopArchive shopArchive;
    @Autowired ShopDao shop;
    @Autowired DepotDao depot;
    @Autowired NamedShopDao namedShop;
    @Autowired NamedDepotDao namedDepot;

    @FencedJob(value = "shop", transactions = FencedJob.Transactions.EACH)
    public void onItsOwnPool() {
        // expect: none
        shop.byField();

        // expect: none
        shop.byGetter();

        // expect: none
        shop.byHelper();

        // expect: none
        namedShop.byField();

        // expect: none
        shop.jdbc().update("UPDATE parcel SET weight = 8");
    }

    @FencedJob(value = "depot", transactions = FencedJob.Transactions.EACH)
    public void onTheOtherPool() {
        // expect: UnfencedWrite
        depot.byField();

        // expect: UnfencedWrite
        depot.byGetter();

        // expect: UnfencedWrite
        depot.byHelper();

        // expect: UnfencedWrite
        namedDepot.byField();

        // expect: UnfencedWrite
        shop.byOtherDao(depot);

        // expect: UnfencedWrite
        shopArchive.byEither(false);

        // expect: UnfencedWrite
        shop.byEither(false, depot);
    }
}
