package billing

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.slf4j.LoggerFactory
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.transaction.support.TransactionTemplate

private val log = LoggerFactory.getLogger(Payments::class.java)

class Payments(private val invoices: Invoices, private val tx: TransactionTemplate, private val jdbc: JdbcTemplate) {

    // expect: FencedResultIgnored
    fun payBoth(first: Long, second: Long, @FencingEpoch epoch: Long): Boolean {
        var rows = invoices.pay(first, epoch)
        rows = invoices.pay(second, epoch)
        return rows == 1
    }

    // expect: FencedResultIgnored
    fun payInTransaction(id: Long, @FencingEpoch epoch: Long) {
        tx.execute { invoices.pay(id, epoch) } ?: error("not paid")
    }

    // expect: FencedResultIgnored
    fun payAndTrace(id: Long, @FencingEpoch epoch: Long) = trace(invoices.pay(id, epoch))
    private fun trace(rows: Int) = log.debug("{} rows", rows)

    // expect: FencedResultIgnored
    @FencedWrite("invoice")
    fun payAll(ids: List<Long>, @FencingEpoch epoch: Long): Boolean {
        val args = ids.map { arrayOf<Any>("PAID", epoch, it, epoch) }
        return jdbc.batchUpdate("UPDATE invoice SET status = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", args).size == ids.size
    }
}
