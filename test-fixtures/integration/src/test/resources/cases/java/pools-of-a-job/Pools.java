package com.example.depot;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class Pools {
    @Bean
    @Primary
    DataSource mainPool() {
        return new DriverManagerDataSource();
    }

    @Bean
    DataSource reportPool() {
        return new DriverManagerDataSource();
    }

    @Bean
    @Primary
    JdbcTemplate mainTemplate(DataSource pool) {
        return new JdbcTemplate(pool);
    }

    @Bean
    JdbcTemplate reports(@Qualifier("reportPool") DataSource pool) {
        return new JdbcTemplate(pool);
    }
}
