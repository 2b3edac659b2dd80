package com.example.depot

import javax.sql.DataSource
import org.springframework.beans.factory.annotation.Qualifier
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Primary
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.DriverManagerDataSource

class Pools {
    @Bean
    @Primary
    fun mainPool(): DataSource = DriverManagerDataSource()

    @Bean
    fun reportPool(): DataSource = DriverManagerDataSource()

    @Bean
    @Primary
    fun mainTemplate(pool: DataSource) = JdbcTemplate(pool)

    @Bean
    fun reports(@Qualifier("reportPool") pool: DataSource) = JdbcTemplate(pool)
}
