package com.example.depot;

import dev.fencing.annotations.*;
import java.lang.annotation.*;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Service;

@Retention(RetentionPolicy.RUNTIME) @Qualifier @interface Database { String value(); }

record Both(JdbcTemplate first, JdbcTemplate second) {}

class TimedJdbc extends JdbcTemplate {
    TimedJdbc(DataSource pool) { super(pool); }
}

@Configuration
class Pools {
    @Bean(defaultCandidate = false) DataSource depotPool() { return new DriverManagerDataSource("jdbc:h2:mem:depot"); }
    @Bean JdbcTemplate shopJdbc(DataSource pool) { return new JdbcTemplate(pool); }
    @Bean @Fallback TimedJdbc depotJdbc(@Qualifier("depotPool") DataSource pool) { return new TimedJdbc(pool); }
    @Bean Both both(JdbcTemplate shop, TimedJdbc depot) { return new Both(shop, depot); }
}

@Service
class Nightly {
    @Autowired JdbcOperations operations;
    @Autowired JdbcClient client;
    @Autowired ObjectProvider<JdbcTemplate> provider;
    @Autowired @Database("shopJdbc") JdbcTemplate shop;
    @Autowired @Database("depotJdbc") JdbcTemplate depot;
    @Autowired TimedJdbc timed;
    @Autowired Map<String, JdbcTemplate> byName;
    @Autowired List<JdbcTemplate> all;
    @Autowired Both both;
    @Autowired BeanFactory beans;
    @Value("${template}") String name;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() {
        // expect: none
        operations.update("UPDATE parcel SET state = 'a'");
        client.sql("UPDATE parcel SET state = 'b'").update();
        provider.getObject().update("UPDATE parcel SET state = 'c'");
        shop.update("UPDATE parcel SET state = 'd'");
        both.first().update("UPDATE parcel SET state = 'e'");
        beans.getBean(JdbcTemplate.class).update("UPDATE parcel SET state = 'f'");
        byName.get("shopJdbc").update("UPDATE parcel SET state = 'g'");

        // expect: UnfencedWrite
        depot.update("UPDATE parcel SET state = 'h'");

        // expect: UnfencedWrite
        timed.update("UPDATE parcel SET state = 'i'");

        // expect: UnfencedWrite
        byName.get(name).update("UPDATE parcel SET state = 'j'");

        // expect: UnfencedWrite
        all.get(0).update("UPDATE parcel SET state = 'k'");

        // expect: UnfencedWrite
        both.second().update("UPDATE parcel SET state = 'l'");

        // expect: UnfencedWrite
        beans.getBean(name, JdbcTemplate.class).update("UPDATE parcel SET state = 'm'");
    }
}
