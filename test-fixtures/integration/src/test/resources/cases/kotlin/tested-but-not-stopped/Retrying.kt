package shop

import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencingToken

class Retrying(private val items: Items) {

    // expect: WorkAfterRejection
    fun untilApplied(execution: Execution, sku: String) {
        while (items.take(sku, 1, execution.token().epoch()) == 0) {
            Thread.sleep(100)
        }
    }

    // expect: WorkAfterRejection
    fun withBackOff(token: FencingToken, sku: String) {
        var attempt = 0
        while (items.store(sku, 1, token.epoch()) == 0) {
            backOff(attempt++)
        }
    }

    // expect: WorkAfterRejection
    fun threeTimes(token: FencingToken, sku: String) {
        var attempt = 0
        while (true) {
            if (items.store(sku, 1, token.epoch()) == 1) return
            backOff(attempt++)
        }
    }

    private fun backOff(attempt: Int) = check(attempt <= 3) { "gave up" }

    // expect: none
    fun firstThatHasStock(token: FencingToken, skus: Iterator<String>) {
        for (sku in skus) {
            if (items.take(sku, 1, token.epoch()) == 1) return
        }
    }

    // expect: none
    fun whileTheClaimIsHeld(execution: Execution, sku: String) {
        while (items.take(sku, 1, execution.token().epoch()) == 0) {
            execution.throwIfCancelled()
        }
    }

    // expect: none
    fun eachOnce(token: FencingToken, skus: List<String>) {
        for (i in skus.indices) {
            check(items.take(skus[i], 1, token.epoch()) != 0) { "fenced out" }
        }
    }

    // expect: none
    fun searchesByIndex(token: FencingToken, skus: Array<String>) {
        skus.forEachIndexed { i, sku ->
            if (items.take(sku, 1, token.epoch()) == 1) return
            backOff(i)
        }
    }
}
