import dev.fencing.annotations.ClaimStatement
import dev.fencing.annotations.ClaimTable
import dev.fencing.annotations.ConfiguredTable
import dev.fencing.annotations.FencingEpoch
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Repository
import org.springframework.transaction.annotation.Transactional

@Repository
@ClaimTable(value = "locks", epochColumn = "epoch", statusColumn = "-", leaseColumn = "ends")
@ConfiguredTable("locks")
class Locks(private val jdbc: JdbcTemplate, private val table: String) {

    // expect: EpochReset
    fun delete(name: String, @FencingEpoch epoch: Long) = jdbc.update("DELETE FROM $table WHERE name = ? AND epoch = ?", name, epoch)

    @ClaimStatement
    fun acquire(name: String): Long? = jdbc.queryForObject(
        """
        INSERT INTO $table (name, epoch, ends) VALUES (?, 1, now() + interval '9 s')
        ON CONFLICT (name) DO UPDATE SET epoch = $table.epoch + 1, ends = excluded.ends
        WHERE $table.ends < now() RETURNING epoch
        """.trimIndent(),
        Long::class.java,
        name,
    )

    @ClaimStatement
    @Transactional
    fun lockFirst(): Int {
        val name = jdbc.queryForObject("SELECT name FROM $table WHERE ends < now() LIMIT 1 FOR UPDATE", String::class.java)
        return jdbc.update("UPDATE $table SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name)
    }

    // The FROM of extract() does not start a FROM clause, so the query has only one computed table name.
    @ClaimStatement
    @Transactional
    fun lockAndExtract(): Int {
        val name = jdbc.queryForObject(
            "SELECT name FROM $table WHERE ends < now() ORDER BY extract(epoch FROM $table.ends) LIMIT 1 FOR UPDATE",
            String::class.java,
        )
        return jdbc.update("UPDATE $table SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name)
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    fun withoutLock(): Int {
        val name = jdbc.queryForObject("SELECT name FROM $table WHERE ends < now() LIMIT 1", String::class.java)
        return jdbc.update("UPDATE $table SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name)
    }

    // expect: UnfencedClaim
    @ClaimStatement
    @Transactional
    fun lockOtherTable(): Int {
        val name = jdbc.queryForObject("SELECT name FROM ${table}_archive WHERE ends < now() LIMIT 1 FOR UPDATE", String::class.java)
        return jdbc.update("UPDATE $table SET holder = 'me', epoch = epoch + 1, ends = now() + interval '9 s' WHERE name = ?", name)
    }

    fun release(name: String, @FencingEpoch epoch: Long) =
        jdbc.update("UPDATE %s SET ends = NULL WHERE name = ? AND epoch = ?".format(table), name, epoch)

    // expect: FencedResultIgnored
    fun releaseUnchecked(name: String, @FencingEpoch epoch: Long) {
        jdbc.update("UPDATE $table SET ends = NULL WHERE name = ? AND epoch = ?", name, epoch)
        java.io.File(name).delete()
    }

    // expect: FencedResultIgnored
    fun finish(name: String, @FencingEpoch epoch: Long) {
        release(name, epoch)
        java.io.File(name).delete()
    }

    // expect: UnfencedAcknowledgement
    fun releaseByName(name: String) = jdbc.update("UPDATE $table SET ends = NULL WHERE name = ?", name)

    // expect: UnverifiableWrite
    @ConfiguredTable("misspelt")
    fun undeclared(name: String) = jdbc.update("UPDATE $table SET ends = NULL WHERE name = ?", name)
}
