package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.FencingToken
import java.util.Collections
import java.util.Optional
import java.util.stream.Collectors
import java.util.stream.Stream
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

    // expect: none
    fun aVariableWithOne(token: FencingToken, sku: String) {
        val skus = setOf(sku)
        if (items.clear(skus, token.epoch()) == 0) error("fenced out")
    }

    // expect: none
    fun aSingleton(token: FencingToken, sku: String) {
        if (items.clear(Collections.singleton(sku), token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun aVariableWithAnArray(token: FencingToken, all: Array<String>) {
        val skus = setOf(*all)
        if (items.clear(skus, token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun anOptionalSet(token: FencingToken, all: Set<String>?) {
        val skus = Optional.ofNullable(all)
        if (items.clear(skus.orElseThrow(), token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun aVariableWithTwo(token: FencingToken, sku: String, other: String) {
        val skus = setOf(sku, other)
        if (items.clear(skus, token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun aVariableThatIsReplaced(token: FencingToken, sku: String, variants: Set<String>) {
        var skus = setOf(sku)
        if (variants.isNotEmpty()) skus = variants
        if (items.clear(skus, token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun anArray(token: FencingToken, all: Array<String>) {
        if (items.clear(setOf(*all), token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun theKeysOfOneGroup(token: FencingToken, skus: String) {
        if (items.clear(Group.of(skus).skus, token.epoch()) == 0) error("fenced out")
    }

    // expect: none
    fun aStreamOfOne(token: FencingToken, sku: String) {
        if (items.clear(Stream.of(sku).collect(Collectors.toSet()), token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun twoKeysBesideASingleton(token: FencingToken, first: String, second: String) {
        if (items.clearBoth(first, second, Collections.singleton(3), token.epoch()) == 0) error("fenced out")
    }

    // expect: none
    fun oneBinaryKey(token: FencingToken, id: ByteArray) {
        if (items.clearBinary(listOf(id), token.epoch()) == 0) error("fenced out")
    }

    // expect: PartlyRejectedWrite
    fun anArrayOfBinaryKeys(token: FencingToken, ids: Array<ByteArray>) {
        if (items.clearBinary(listOf(*ids), token.epoch()) == 0) error("fenced out")
    }

    class Group(val skus: Set<String>) {
        companion object {
            fun of(skus: String) = Group(skus.split(",").toSet())
        }
    }
}
