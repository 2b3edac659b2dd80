package com.example.offers

import com.zaxxer.hikari.HikariDataSource
import dev.fencing.runtime.FencingDataSource
import dev.fencing.runtime.NamedLeases
import java.time.Duration
import javax.sql.DataSource
import org.postgresql.jdbc.PgConnection
import org.springframework.jdbc.core.JdbcTemplate

class Cleaner(private val source: DataSource) {
    fun clean() {
        // expect: none
        source.connection.use { it.createStatement().executeUpdate("DELETE FROM offer WHERE sold") }
    }
}

fun start(leases: NamedLeases, lease: Duration) {
    val pool = HikariDataSource()
    val wrapped = FencingDataSource.of(pool)
    val cleaner = Cleaner(wrapped)
    leases.runIfFree("cleaner", "w", lease) { wrapped.runFenced<Exception>(it, cleaner::clean) }

    // The pool itself is not fenced.
    // expect: UnfencedWrite
    leases.runIfFree("bare", "w", lease) {
        wrapped.runFenced<Exception>(it) { JdbcTemplate(pool).update("DELETE FROM offer WHERE expired") }
    }

    // Nor is the driver's own connection.
    // expect: UnfencedWrite
    leases.runIfFree("driver", "w", lease) { execution ->
        wrapped.runFenced<Exception>(execution) {
            wrapped.connection.use { it.unwrap(PgConnection::class.java).createStatement().executeUpdate("DELETE FROM offer") }
        }
    }

    // A later step makes the whole pipeline parallel.
    // expect: UnfencedWrite
    leases.runIfFree("parallel", "w", lease) { execution ->
        wrapped.runFenced<Exception>(execution) {
            val jdbc = JdbcTemplate(wrapped)
            val counts = listOf(1, 2).stream().map { jdbc.update("DELETE FROM offer WHERE id = ?", it) }
            counts.parallel().forEach(::println)
        }
    }

    // Without runFenced, the wrapper does not know the job.
    // expect: UnfencedWrite
    leases.runIfFree("unmarked", "w", lease) {
        JdbcTemplate(wrapped).update("DELETE FROM offer WHERE withdrawn")
    }
}
