package com.example.depot;

import dev.fencing.annotations.*;
import javax.sql.DataSource;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Getter;
import lombok.NonNull;
import lombok.RequiredArgsConstructor;
import lombok.Setter;
import org.springframework.beans.factory.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Service;

@Configuration
class Pools {
    @Bean @Primary DataSource shopPool() { return new DriverManagerDataSource("jdbc:h2:mem:shop"); }
    @Bean DataSource depotPool() { return new DriverManagerDataSource("jdbc:h2:mem:depot"); }
    @Bean @Primary JdbcTemplate shopJdbc(DataSource pool) { return new JdbcTemplate(pool); }
    @Bean JdbcTemplate depotJdbc(@Qualifier("depotPool") DataSource pool) { return new JdbcTemplate(pool); }
    @Bean NamedParameterJdbcTemplate shopNamed(DataSource pool) { return new NamedParameterJdbcTemplate(pool); }
    @Bean @Primary NamedParameterJdbcTemplate depotNamed(@Qualifier("depotPool") DataSource pool) { return new NamedParameterJdbcTemplate(pool); }

    @Bean Constructed constructed(JdbcTemplate shop, @Qualifier("depotJdbc") JdbcTemplate depot) {
        return new Constructed(shop, depot);
    }

    @Bean Built built(JdbcTemplate shop, @Qualifier("depotJdbc") JdbcTemplate depot) {
        return Built.builder().first(shop).second(depot).build();
    }

    @Bean Filled filled(JdbcTemplate shop, @Qualifier("depotJdbc") JdbcTemplate depot) {
        Filled filled = new Filled();
        filled.setFirst(shop);
        filled.setSecond(depot);
        return filled;
    }
}

@Getter @AllArgsConstructor
class Constructed {
    private JdbcTemplate first;
    private JdbcTemplate second;
}

@Getter @Builder
class Built {
    private final JdbcTemplate first;
    private final JdbcTemplate second;
}

@Getter @Setter
class Filled {
    private JdbcTemplate first;
    private JdbcTemplate second;
}

@Service
@RequiredArgsConstructor
class Nightly {
    @NonNull private final JdbcTemplate jdbc;
    @Qualifier("shopJdbc") private final JdbcTemplate shop;
    @Qualifier("depotJdbc") private final JdbcTemplate depot;
    @Qualifier("shopNamed") private final NamedParameterJdbcTemplate named;
    private final Constructed constructed;
    private final Built built;
    private final Filled filled;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() {
        // expect: none
        jdbc.update("UPDATE parcel SET state = 'a'");
        shop.update("UPDATE parcel SET state = 'b'");
        constructed.getFirst().update("UPDATE parcel SET state = 'c'");
        built.getFirst().update("UPDATE parcel SET state = 'd'");
        filled.getFirst().update("UPDATE parcel SET state = 'e'");

        // expect: UnfencedWrite
        depot.update("UPDATE parcel SET state = 'f'");

        // Unless lombok.config copies the qualifier, Spring injects the primary template.
        // expect: UnfencedWrite
        named.update("UPDATE parcel SET state = 'g'", java.util.Map.of());

        // expect: UnfencedWrite
        constructed.getSecond().update("UPDATE parcel SET state = 'h'");

        // expect: UnfencedWrite
        built.getSecond().update("UPDATE parcel SET state = 'i'");

        // expect: UnfencedWrite
        filled.getSecond().update("UPDATE parcel SET state = 'j'");
    }
}
