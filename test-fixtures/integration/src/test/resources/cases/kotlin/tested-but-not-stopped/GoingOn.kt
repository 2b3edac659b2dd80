package shop

import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencingToken
import jakarta.persistence.EntityManager
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.queryForObject

class GoingOn(private val items: Items, private val jdbc: JdbcTemplate, private val entities: EntityManager) {

    // expect: WorkAfterRejection
    fun logs(execution: Execution, sku: String) {
        if (items.take(sku, 1, execution.token().epoch()) == 0) {
            println("fenced, never mind")
        }
        jdbc.update("DELETE FROM shipment WHERE sku = ?", sku)
    }

    // expect: WorkAfterRejection
    fun writesInAHelper(token: FencingToken, sku: String) {
        val rows = items.take(sku, 1, token.epoch())
        if (rows != 1) println("fenced, never mind")
        markShipped(sku)
    }

    private fun takeOrLog(token: FencingToken, sku: String) {
        if (items.take(sku, 1, token.epoch()) == 0) println("fenced, never mind")
    }

    // expect: WorkAfterRejection
    fun logsInAHelper(token: FencingToken, sku: String) {
        takeOrLog(token, sku)
        entities.persist(Shipment())
    }

    private fun markShipped(sku: String) {
        jdbc.update("UPDATE shipment SET shipped = TRUE WHERE sku = ?", sku)
    }

    // expect: none
    fun returns(token: FencingToken, sku: String) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            println("fenced")
            return
        }
        markShipped(sku)
    }

    // expect: none
    fun writesOnlyIfApplied(token: FencingToken, sku: String) {
        val applied = items.take(sku, 1, token.epoch()) == 1
        if (!applied) println("fenced")
        if (applied) markShipped(sku)
    }

    // expect: none
    fun recordsTheRejection(token: FencingToken, sku: String) {
        if (items.take(sku, 1, token.epoch()) == 0) {
            jdbc.update("INSERT INTO rejection (sku) VALUES (?)", sku)
        }
    }

    // expect: none
    fun recordsTheOutcome(token: FencingToken, sku: String) {
        val outcome = when (items.take(sku, 1, token.epoch())) {
            0 -> "rejected"
            else -> "shipped"
        }
        jdbc.update("INSERT INTO history (sku, outcome) VALUES (?, ?)", sku, outcome)
    }

    // expect: none
    fun cleansUp(token: FencingToken, sku: String) {
        try {
            if (items.take(sku, 1, token.epoch()) == 0) return
            markShipped(sku)
        } finally {
            jdbc.update("DELETE FROM scratch WHERE sku = ?", sku)
        }
    }

    // expect: none
    fun onlyReads(token: FencingToken, sku: String) {
        if (items.take(sku, 1, token.epoch()) == 0) println("fenced")
        println(jdbc.queryForObject<Long>("SELECT count(*) FROM shipment"))
    }

    // expect: none
    fun givesUpTheClaim(token: FencingToken, sku: String, job: Long): Boolean {
        if (items.take(sku, 1, token.epoch()) == 0) println("fenced")
        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ? AND status = 'claimed'", job, token.epoch()) == 1
    }

    // expect: none
    fun collectsTheRejected(token: FencingToken, skus: List<String>): List<String> = buildList {
        for (sku in skus) {
            if (items.take(sku, 1, token.epoch()) == 0) add(sku) else markShipped(sku)
        }
    }

    // expect: none
    fun checksItsClaim(execution: Execution, sku: String) {
        if (items.take(sku, 1, execution.token().epoch()) == 0) {
            println("no such product, or fenced out")
        }
        execution.throwIfCancelled()
        markShipped(sku)
    }
}
