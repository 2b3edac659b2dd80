package com.example.depot

import dev.fencing.annotations.FencedJob
import javax.sql.DataSource
import org.springframework.beans.factory.BeanFactory
import org.springframework.beans.factory.ObjectProvider
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.beans.factory.annotation.Qualifier
import org.springframework.beans.factory.annotation.Value
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Fallback
import org.springframework.jdbc.core.JdbcOperations
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.simple.JdbcClient
import org.springframework.jdbc.datasource.DriverManagerDataSource
import org.springframework.stereotype.Service

@Qualifier annotation class Database(val value: String)

data class Both(val first: JdbcTemplate, val second: JdbcTemplate)

class TimedJdbc(pool: DataSource) : JdbcTemplate(pool)

@Configuration
class Pools {
    @Bean(defaultCandidate = false) fun depotPool(): DataSource = DriverManagerDataSource("jdbc:h2:mem:depot")
    @Bean fun shopJdbc(pool: DataSource) = JdbcTemplate(pool)
    @Bean @Fallback fun depotJdbc(@Qualifier("depotPool") pool: DataSource) = TimedJdbc(pool)
    @Bean fun both(shop: JdbcTemplate, depot: TimedJdbc) = Both(shop, depot)
}

@Service
class Nightly(
    private val operations: JdbcOperations,
    private val provider: ObjectProvider<JdbcTemplate>,
    @Database("shopJdbc") private val shop: JdbcTemplate,
    @Database("depotJdbc") private val depot: JdbcTemplate,
    private val byName: Map<String, JdbcTemplate>,
    private val all: List<JdbcTemplate>,
    private val both: Both,
    private val beans: BeanFactory,
    @Value("\${template}") private val name: String,
) {
    @Autowired lateinit var client: JdbcClient
    @Autowired lateinit var timed: TimedJdbc

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    fun run() {
        // expect: none
        operations.update("UPDATE parcel SET state = 'a'")
        client.sql("UPDATE parcel SET state = 'b'").update()
        provider.getObject().update("UPDATE parcel SET state = 'c'")
        shop.update("UPDATE parcel SET state = 'd'")
        both.first.update("UPDATE parcel SET state = 'e'")
        beans.getBean(JdbcTemplate::class.java).update("UPDATE parcel SET state = 'f'")
        byName["shopJdbc"]!!.update("UPDATE parcel SET state = 'g'")

        // expect: UnfencedWrite
        depot.update("UPDATE parcel SET state = 'h'")

        // expect: UnfencedWrite
        timed.update("UPDATE parcel SET state = 'i'")

        // expect: UnfencedWrite
        byName.getValue(name).update("UPDATE parcel SET state = 'j'")

        // expect: UnfencedWrite
        all.first().update("UPDATE parcel SET state = 'k'")

        // expect: UnfencedWrite
        both.second.update("UPDATE parcel SET state = 'l'")

        // expect: UnfencedWrite
        beans.getBean(name, JdbcTemplate::class.java).update("UPDATE parcel SET state = 'm'")
    }
}
