// Release 0.9.0 wrote the baseline, whose hashes include the arguments of these writes.
package depot

import dev.fencing.annotations.*
import jakarta.persistence.*
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled

@Entity @FencedTable("crate", fence = Fence.TRANSACTION)
class Crate(@Id val id: Long, val size: Long?)

interface Crates : JpaRepository<Crate, Long>

class Depot(private val crates: Crates, private val jdbc: JdbcTemplate, private val names: List<String>) {
    @Scheduled fun first() = crates.delete(crates.findAll().firstOrNull()!!)

    @Scheduled fun single() = crates.save(Crate(1, names.singleOrNull()?.toLong()))

    @Scheduled fun text() = jdbc.update("DELETE FROM crate WHERE " + names.firstOrNull())

    @Scheduled fun direct() = crates.deleteById(runCatching { names[0].toLong() }.getOrThrow())

    @Scheduled fun variable() {
        val size = names[0].toLongOrNull()
        crates.save(Crate(System.nanoTime(), size!!))
    }

    @Scheduled fun result() {
        val size = runCatching { names[0].toLong() }
        crates.save(Crate(System.nanoTime(), size.getOrThrow()))
    }
}
