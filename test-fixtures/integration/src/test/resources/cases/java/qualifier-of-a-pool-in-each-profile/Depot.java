package com.example.depot;

import dev.fencing.annotations.*;
import java.lang.annotation.*;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Service;

@Retention(RetentionPolicy.RUNTIME) @Qualifier @interface Shop {}

@Configuration
class Pools {
    @Bean @Profile("dev") @Shop DataSource devPool() { return new DriverManagerDataSource("jdbc:h2:mem:dev"); }
    @Bean @Profile("!dev") @Shop DataSource livePool() { return new DriverManagerDataSource("jdbc:h2:mem:live"); }
    @Bean JdbcTemplate shopJdbc(@Shop DataSource pool) { return new JdbcTemplate(pool); }
}

@Service
class Nightly {
    @Autowired JdbcTemplate jdbc;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() {
        // expect: none
        jdbc.update("UPDATE parcel SET state = 'a'");
    }
}
