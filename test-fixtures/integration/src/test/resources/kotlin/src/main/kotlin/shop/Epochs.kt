package shop

import bank.*
import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional
import dev.fencing.runtime.FencedOutException
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate

@FencedTable("inventory")
class Inventory

class Epochs(private val jdbc: JdbcTemplate, private val named: NamedParameterJdbcTemplate) {
    @FencedWrite("inventory")
    fun proved(sku: String, @FencingEpoch epoch: Long): Boolean =
        jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, sku, epoch) > 0

    @FencedWrite("inventory")
    fun provedByName(sku: String, @FencingEpoch epoch: Long) {
        val changed = named.update(
            """
            UPDATE inventory SET quantity = 0, writer_epoch = :epoch
             WHERE sku = :sku AND writer_epoch < :epoch
            """.trimIndent(),
            mapOf("sku" to sku, "epoch" to epoch),
        )
        check(changed == 1) { "superseded" }
    }

    @FencedWrite("inventory")
    fun provedOnJdbc(connection: java.sql.Connection, @FencingEpoch epoch: Long): Int =
        connection.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?").use {
            it.setLong(1, epoch)
            it.setLong(2, epoch)
            it.executeUpdate()
        }

    @FencedWrite("inventory")
    fun noPredicate(@FencingEpoch epoch: Long): Int =
        jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ?", epoch) // expect: MissingEpochPredicate

    @FencedWrite("inventory")
    fun otherValue(other: Long, @FencingEpoch epoch: Long): Int =
        jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?", epoch, other) // expect: EpochNotFromClaim

    @FencedWrite("inventory")
    fun reassigned(fresh: Boolean, @FencingEpoch epoch: Long): Int {
        var bound = epoch
        if (fresh) bound = Long.MAX_VALUE
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?", bound, bound) // expect: EpochNotFromClaim
    }

    @FencedWrite("inventory")
    fun optionalPredicate(strict: Boolean, @FencingEpoch epoch: Long): Int {
        val condition = if (strict) " WHERE writer_epoch < :epoch" else ""
        return named.update("UPDATE inventory SET quantity = 0, writer_epoch = :epoch$condition", mapOf("epoch" to epoch)) // expect: MissingEpochPredicate
    }

    @FencedWrite("inventory")
    fun ignoredCount(@FencingEpoch epoch: Long) {
        jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?", epoch, epoch) // expect: FencedResultIgnored
    }

    fun undeclared() {
        jdbc.update("DELETE FROM inventory") // expect: UnfencedWrite
    }
}
