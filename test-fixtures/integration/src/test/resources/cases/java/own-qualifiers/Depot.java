package com.example.depot;

import dev.fencing.annotations.*;
import java.lang.annotation.*;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Service;

enum Site { SHOP, DEPOT }

@Retention(RetentionPolicy.RUNTIME) @Qualifier @interface At { Site value(); }

@Retention(RetentionPolicy.RUNTIME) @Qualifier("depotJdbc") @interface OfDepot {}

@Retention(RetentionPolicy.RUNTIME) @interface Noted {}

@Configuration
class Pools {
    @Bean @At(Site.SHOP) DataSource sparePool() { return new DriverManagerDataSource("jdbc:h2:mem:spare"); }
    @Bean @Primary DataSource shopPool() { return new DriverManagerDataSource("jdbc:h2:mem:shop"); }
    @Bean @At(Site.DEPOT) DataSource depotPool() { return new DriverManagerDataSource("jdbc:h2:mem:depot"); }
    @Bean @Primary @At(Site.SHOP) JdbcTemplate shopJdbc(DataSource pool) { return new JdbcTemplate(pool); }
    @Bean @Noted @At(Site.DEPOT) JdbcTemplate depotJdbc(@Qualifier("depotPool") DataSource pool) { return new JdbcTemplate(pool); }
}

@Service
class Nightly {
    @Autowired @At(Site.SHOP) JdbcTemplate shop;
    @Autowired @Noted JdbcTemplate noted;
    @Autowired @At(Site.DEPOT) JdbcTemplate byValue;
    @Autowired @OfDepot JdbcTemplate composed;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() {
        // expect: none
        shop.update("UPDATE parcel SET state = 'a'");
        noted.update("UPDATE parcel SET state = 'b'");

        // expect: UnfencedWrite
        byValue.update("UPDATE parcel SET state = 'c'");

        // expect: UnfencedWrite
        composed.update("UPDATE parcel SET state = 'd'");

    }
}
