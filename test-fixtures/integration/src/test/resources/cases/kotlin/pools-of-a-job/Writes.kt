package com.example.depot

import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.NonJobWriter
import java.sql.Connection
import java.sql.DriverManager
import javax.sql.DataSource
import org.jdbi.v3.core.Jdbi
import org.jdbi.v3.sqlobject.statement.SqlUpdate
import org.jooq.impl.DSL
import org.springframework.beans.factory.annotation.Qualifier
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.DriverManagerDataSource
import org.springframework.stereotype.Service

private const val CLOSE = "UPDATE parcel SET open = false"

interface Statements {
    @SqlUpdate("UPDATE parcel SET open = false")
    fun close()
}

@Service
class Writes(
    private val pool: DataSource,
    @Qualifier("mainTemplate") private val named: JdbcTemplate,
    @Qualifier("reports") private val reports: JdbcTemplate,
) {
    private val own = JdbcTemplate(pool)
    private val jdbi = Jdbi.create(pool)
    lateinit var kept: Connection

    // expect: none
    @FencedJob("same", transactions = FencedJob.Transactions.EACH)
    fun samePool() {
        own.update(CLOSE)
        named.update(CLOSE)
        jdbi.useHandle<Exception> { it.execute(CLOSE) }
        jdbi.onDemand(Statements::class.java).close()
        jdbi.useExtension<Statements, Exception>(Statements::class.java) { it.close() }
        pool.connection.use {
            it.autoCommit = false
            it.closeParcels()
            DSL.using(it).deleteFrom(DSL.table("parcel")).execute()
            it.commit()
        }
    }

    @FencedJob("other", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.EACH)
    fun otherPools(url: String) {
        // expect: UnfencedWrite
        reports.update(CLOSE)

        // expect: UnfencedWrite
        onReports(CLOSE)

        // expect: UnfencedWrite
        DriverManager.getConnection(url).use { it.prepareStatement(CLOSE).executeUpdate() }

        // expect: UnfencedWrite
        DriverManagerDataSource(url).let(::JdbcTemplate).update(CLOSE)

        // expect: UnfencedWrite
        JdbcTemplate(pool.unwrap(DataSource::class.java)).update(CLOSE)

        // expect: UnfencedWrite
        Jdbi.create(url).useHandle<Exception> { it.execute(CLOSE) }

        // expect: UnfencedWrite
        Jdbi.create(url).onDemand(Statements::class.java).close()

        // expect: UnfencedWrite
        kept.prepareStatement(CLOSE).executeUpdate()

        // Some databases commit before and after it.
        // expect: UnfencedWrite
        own.execute("TRUNCATE TABLE parcel")
    }

    // A non-job writer may use any pool.
    // expect: none
    @NonJobWriter(tables = ["parcel"], reason = "the report page")
    fun edit() = closeOnReports()

    private fun closeOnReports() = reports.update(CLOSE)

    private fun onReports(sql: String) = reports.update(sql)

    private fun Connection.closeParcels() = prepareStatement(CLOSE).executeUpdate()
}
