package cases.text

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection
import java.text.MessageFormat

private const val RESERVE = "UPDATE inventory SET reserved = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"

/** A statement that a method makes ready, as by naming the schema, is still that statement. */
class Prefixed(private val prefix: TablePrefix) {
    // expect: none
    @FencedWrite("inventory")
    fun fenced(con: Connection, sku: String, @FencingEpoch epoch: Long) = con.prepareStatement(ready(RESERVE)).use {
        it.setInt(1, 1)
        it.setLong(2, epoch)
        it.setString(3, sku)
        it.setLong(4, epoch)
        it.executeUpdate()
    }

    @FencedWrite("inventory")
    fun dropped(con: Connection, sku: String, @FencingEpoch epoch: Long) {
        con.prepareStatement(ready(RESERVE)).use {
            it.setInt(1, 1)
            it.setLong(2, epoch)
            it.setString(3, sku)
            it.setLong(4, epoch)

            // expect: FencedResultIgnored
            it.executeUpdate()
        }
    }

    @FencedWrite("inventory")
    fun ofAnotherEpoch(con: Connection, sku: String, version: Long, @FencingEpoch epoch: Long) = con.prepareStatement(prefix.inFront(RESERVE)).use {
        it.setInt(1, 1)
        it.setLong(2, epoch)
        it.setString(3, sku)

        // expect: EpochNotFromClaim
        it.setLong(4, version)

        it.executeUpdate()
    }

    // expect: UnfencedWrite
    fun unfenced(con: Connection) = con.prepareStatement(prefix.inFront("DELETE FROM inventory WHERE quantity = 0")).use { it.executeUpdate() }

    // expect: none
    fun asked(con: Connection, sku: String) = con.prepareStatement(ready("SELECT quantity FROM inventory WHERE sku = ?")).use {
        it.setString(1, sku)
        it.executeQuery().next()
    }

    // expect: UnverifiableSql
    fun madeOfAQuery(con: Connection, rewriting: Rewriting) =
        con.prepareStatement(rewriting.toDelete("SELECT sku FROM inventory WHERE quantity = 0")).use { it.executeUpdate() }

    private fun ready(sql: String) = prefix.inFront(sql)

    fun interface Rewriting {
        fun toDelete(query: String): String
    }

    class TablePrefix(private val name: String) {
        fun inFront(sql: String): String = MessageFormat.format(sql, name)
    }
}
