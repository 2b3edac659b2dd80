package trial

import dev.fencing.runtime.*
import dev.fencing.runtime.testing.TestClaims
import java.time.Duration
import javax.sql.DataSource
import org.jetbrains.exposed.dao.*
import org.jetbrains.exposed.dao.id.*
import org.jetbrains.exposed.sql.*
import org.jetbrains.exposed.sql.transactions.transaction

object Crates : LongIdTable() { val age = integer("age") }

class Crate(id: EntityID<Long>) : LongEntity(id) {
    companion object : LongEntityClass<Crate>(Crates)
    var age by Crates.age
}

/** Runs a job that writes two rows, and returns how many were stored and what it threw. */
fun run(pool: DataSource, wrapped: Boolean, superseded: Boolean): String {
    val arbiter = Arbiter.of(pool, JobTable.of("fencing_lease"))
    val fenced = FencingDataSource.of(pool)
    val database = Database.connect(if (wrapped) fenced else pool)
    transaction(database) { SchemaUtils.create(Crates); Crates.deleteAll() }
    var thrown: Throwable? = null
    LeaseKeeper.of(arbiter).use { keeper ->
        runCatching {
            NamedLeases.of(keeper).runIfFree("crates-$wrapped-$superseded", "a", Duration.ofMinutes(5)) { execution ->
                fenced.runFenced<Exception>(execution) {
                    if (superseded) TestClaims.of(arbiter).supersede(execution.token())
                    thrown = runCatching {
                        transaction(database) { Crates.insert { it[age] = 1 }; Crate.new { age = 2 } }
                    }.exceptionOrNull()
                }
            }
        }.onFailure { if (it !is FencedOutException) throw it }
    }
    Thread.interrupted()
    return "${transaction(database) { Crate.count() }} rows, ${thrown?.javaClass?.simpleName}"
}
