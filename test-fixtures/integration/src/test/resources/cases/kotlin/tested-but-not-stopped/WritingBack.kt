package shop

import dev.fencing.annotations.FencedWrite
import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencingToken
import jakarta.persistence.EntityManager
import jakarta.persistence.LockModeType
import org.springframework.data.repository.findByIdOrNull
import org.springframework.jdbc.core.JdbcTemplate

class WritingBack(
    private val items: Items,
    private val jdbc: JdbcTemplate,
    private val entities: EntityManager,
    private val feed: Map<String, Int>,
) {
    // expect: UnlockedRead
    @FencedWrite("inventory")
    fun withSql(execution: Execution, sku: String): Int {
        val epoch = execution.token().epoch()
        val now = items.findById(sku).orElseThrow().quantity
        return jdbc.update("UPDATE inventory SET on_hand = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", now + 1, epoch, sku, epoch)
    }

    // expect: UnlockedRead
    fun withJpql(token: FencingToken, sku: String): Int {
        val item = items.findByIdOrNull(sku) ?: throw NoSuchElementException()
        val now = item.quantity
        return items.store(sku, now + 1, token.epoch())
    }

    // expect: UnlockedRead
    fun found(token: FencingToken, sku: String): Int {
        val now = entities.find(Item::class.java, sku).quantity
        return items.store(sku, now + 1, token.epoch())
    }

    // expect: UnlockedRead
    fun derivedQuery(token: FencingToken, sku: String) = items.findByTarget(3).let { items.store(sku, it.quantity + 1, token.epoch()) }

    // expect: UnlockedRead
    fun mapped(token: FencingToken, sku: String): Int {
        val now = items.findByIdOrNull(sku)?.quantity ?: 0
        return items.store(sku, now + 1, token.epoch())
    }

    // expect: UnlockedRead
    fun entityFromAHelper(token: FencingToken, sku: String) = items.store(sku, load(sku).quantity + 1, token.epoch())

    // expect: UnlockedRead
    fun valueFromAHelper(token: FencingToken, sku: String) = items.store(sku, quantity(sku) + 1, token.epoch())

    // expect: none
    fun lockedByAnnotation(token: FencingToken, sku: String): Int {
        val now = checkNotNull(items.findLockedBySku(sku)).quantity
        return items.store(sku, now + 1, token.epoch())
    }

    // expect: none
    fun lockedQuery(token: FencingToken, sku: String) = items.store(sku, items.locked(sku).quantity + 1, token.epoch())

    // expect: none
    fun lockedByMode(token: FencingToken, sku: String): Int {
        val now = entities.find(Item::class.java, sku, LockModeType.PESSIMISTIC_WRITE).quantity
        return items.store(sku, now + 1, token.epoch())
    }

    // expect: none
    fun refreshed(token: FencingToken, sku: String): Int {
        val item = entities.find(Item::class.java, sku).also { entities.refresh(it, LockModeType.PESSIMISTIC_WRITE) }
        return items.store(sku, item.quantity + 1, token.epoch())
    }

    // expect: none
    fun compared(token: FencingToken, sku: String): Int {
        val now = load(sku).quantity
        return items.replace(sku, old = now, next = now + 1, epoch = token.epoch())
    }

    // expect: none
    fun anotherColumn(token: FencingToken, sku: String) = items.store(sku, load(sku).target + 1, token.epoch())

    // expect: none
    fun anotherColumnFromAHelper(token: FencingToken, sku: String) = items.store(sku, target(sku) + 1, token.epoch())

    // expect: none
    fun onlyTheKey(token: FencingToken, sku: String): Int {
        val item = items.findByTarget(3)
        println(item.quantity)
        return items.store(item.sku, feed.getValue(item.sku), token.epoch())
    }

    private fun load(sku: String): Item = items.findById(sku).orElseThrow()

    private fun quantity(sku: String) = load(sku).quantity

    private fun target(sku: String) = load(sku).target
}
