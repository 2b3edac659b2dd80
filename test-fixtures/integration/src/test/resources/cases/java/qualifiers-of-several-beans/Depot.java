package com.example.depot;

import dev.fencing.annotations.*;
import java.lang.annotation.*;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Service;

@Retention(RetentionPolicy.RUNTIME) @Qualifier @interface Pooled {}

class Shop {
    @Retention(RetentionPolicy.RUNTIME) @Qualifier @interface Database {}
}

class Archive {
    @Retention(RetentionPolicy.RUNTIME) @Qualifier @interface Database {}
}

@Configuration
class Pools {
    @Bean @Primary DataSource shopPool() { return new DriverManagerDataSource("jdbc:h2:mem:shop"); }
    @Bean DataSource archivePool() { return new DriverManagerDataSource("jdbc:h2:mem:archive"); }
    @Bean @Primary @Pooled @Shop.Database JdbcTemplate shopJdbc(DataSource pool) { return new JdbcTemplate(pool); }
    @Bean @Pooled @Archive.Database JdbcTemplate archiveJdbc(@Qualifier("archivePool") DataSource pool) { return new JdbcTemplate(pool); }
    @Bean @Qualifier("named") NamedParameterJdbcTemplate shopNamed(DataSource pool) { return new NamedParameterJdbcTemplate(pool); }
    @Bean @Qualifier("named") NamedParameterJdbcTemplate archiveNamed(@Qualifier("archivePool") DataSource pool) { return new NamedParameterJdbcTemplate(pool); }
}

@Service
class Nightly {
    @Autowired @Pooled JdbcTemplate primary;
    @Autowired @Shop.Database JdbcTemplate shop;
    @Autowired @Archive.Database JdbcTemplate archive;
    @Autowired @Pooled @Qualifier("archiveJdbc") JdbcTemplate byBoth;
    @Autowired @Pooled JdbcOperations primaryOperations;
    @Autowired @Archive.Database JdbcOperations archiveOperations;
    @Autowired @Qualifier("named") NamedParameterJdbcTemplate shopNamed;
    @Autowired @Qualifier("named") NamedParameterJdbcTemplate archiveNamed;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() {
        // expect: none
        primary.update("UPDATE parcel SET state = 'a'");
        shop.update("UPDATE parcel SET state = 'b'");

        // expect: UnfencedWrite
        archive.update("UPDATE parcel SET state = 'c'");

        // expect: UnfencedWrite
        byBoth.update("UPDATE parcel SET state = 'd'");

        // expect: none
        primaryOperations.update("UPDATE parcel SET state = 'e'");
        shopNamed.update("UPDATE parcel SET state = 'f'", java.util.Map.of());

        // expect: UnfencedWrite
        archiveOperations.update("UPDATE parcel SET state = 'g'");

        // expect: UnfencedWrite
        archiveNamed.update("UPDATE parcel SET state = 'h'", java.util.Map.of());
    }
}
