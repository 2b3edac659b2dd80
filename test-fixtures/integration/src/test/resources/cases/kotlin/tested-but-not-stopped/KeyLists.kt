package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.FencingToken
import org.springframework.jdbc.core.JdbcTemplate

class KeyLists(private val items: Items, private val jdbc: JdbcTemplate) {

    // expect: PartlyRejectedWrite
    @FencedWrite("inventory")
    fun twoKeys(@FencingEpoch epoch: Long, first: String, second: String) {
        val count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku IN (?, ?) AND writer_epoch < ?", epoch, first, second, epoch)
        check(count != 0) { "fenced out" }
    }

    // expect: PartlyRejectedWrite
    @FencedWrite("inventory")
    fun array(@FencingEpoch epoch: Long, skus: java.sql.Array) {
        val count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE ((sku = ANY (?)) AND (writer_epoch < ?))", epoch, skus, epoch)
        if (count < 1) error("fenced out")
    }

    // expect: none
    @FencedWrite("inventory")
    fun expectsBoth(@FencingEpoch epoch: Long, first: String, second: String) {
        val count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku IN (?, ?) AND writer_epoch < ?", epoch, first, second, epoch)
        check(count == 2) { "fenced out" }
    }

    // expect: none
    @FencedWrite("inventory")
    fun oneKey(@FencingEpoch epoch: Long, first: String, second: String) {
        val count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, first, epoch)
        check(count != 0) { "fenced out" }
    }

    // expect: none
    @FencedWrite("inventory")
    fun oneRowInSomeStates(@FencingEpoch epoch: Long, first: String, second: String) {
        val count = jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku = ? AND state IN (?, ?) AND writer_epoch < ?", epoch, first, "new", second, epoch)
        if (count == 0) error("fenced out")
    }

    // expect: none
    @FencedWrite("inventory")
    fun excludes(@FencingEpoch epoch: Long, first: String, second: String) {
        jdbc.update("UPDATE inventory SET on_hand = 0, writer_epoch = ? WHERE sku NOT IN (?, ?) AND writer_epoch < ?", epoch, first, second, epoch)
            .also { check(it != 0) { "fenced out" } }
    }

    // expect: PartlyRejectedWrite
    fun inRepository(token: FencingToken, skus: Set<String>) {
        if (items.clear(skus, token.epoch()) == 0) throw IllegalStateException("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun anyWritten(token: FencingToken, skus: Set<String>) = items.clear(skus, token.epoch()) > 0

    // expect: none
    fun leavesItToTheCaller(token: FencingToken, skus: Set<String>) = items.clear(skus, token.epoch())

    // expect: PartlyRejectedWrite
    fun caller(token: FencingToken, skus: Set<String>) = leavesItToTheCaller(token, skus).requireSome()

    private fun Int.requireSome() = check(this != 0) { "fenced out" }

    // expect: none
    fun expectsAll(token: FencingToken, skus: Set<String>) = check(items.clear(skus, token.epoch()) >= skus.size) { "fenced out" }

    // expect: none
    fun tellsNoneFromSome(token: FencingToken, skus: Set<String>) {
        val count = items.clear(skus, token.epoch())
        when {
            count == 0 -> error("fenced out")
            count != skus.size -> error("partly fenced out")
        }
    }

    // expect: none
    @FencedWrite("inventory")
    fun untilNothingIsLeft(@FencingEpoch epoch: Long, warehouses: java.sql.Array) {
        while (jdbc.update("DELETE FROM inventory WHERE warehouse = ANY (?) AND writer_epoch < ? LIMIT 100", warehouses, epoch) > 0) {
            println("deleted a batch")
        }
    }

    // expect: none
    fun aListOfOne(token: FencingToken, sku: String) {
        if (items.clear(setOf(sku), token.epoch()) == 0) error("fenced out")
    }
}
