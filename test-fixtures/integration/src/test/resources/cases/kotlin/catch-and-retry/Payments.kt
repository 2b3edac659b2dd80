package billing

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.Execution
import dev.fencing.runtime.FencedOutException
import dev.fencing.runtime.FencedRows
import dev.fencing.runtime.FencedStatement
import java.sql.Connection
import java.sql.SQLException
import org.slf4j.LoggerFactory
import org.springframework.retry.annotation.Retryable
import org.springframework.retry.support.RetryTemplate
import org.springframework.stereotype.Service

@Service
class Payments(private val invoices: Invoices) {

    // expect: none
    @Retryable
    fun pay(id: Long, @FencingEpoch epoch: Long) = invoices.pay(id, epoch) == 1

    // expect: none
    fun payAll(ids: List<Long>, @FencingEpoch epoch: Long) {
        ids.forEach { id ->
            try {
                if (invoices.pay(id, epoch) == 0) return
            } catch (e: RuntimeException) {
                log.error("database failure at {}", id, e)
            }
        }
    }

    @FencedWrite("invoice")
    fun close(c: Connection, id: Long, execution: Execution) {
        CLOSE.bind(execution).set("status", "CLOSED").set("id", id).execute(c).orThrow()
    }

    // expect: FencedOutSwallowed
    fun closeWithRetry(c: Connection, id: Long, execution: Execution) {
        RetryTemplate.builder().maxAttempts(3).retryOn(FencedOutException::class.java).build().execute<Unit, SQLException> {
            close(c, id, execution)
        }
    }

    companion object {
        private val log = LoggerFactory.getLogger(Payments::class.java)
        private val CLOSE = FencedStatement.update(
            "UPDATE invoice SET status = :status, writer_epoch = :epoch WHERE id = :id AND writer_epoch < :epoch",
            FencedRows.of("invoice").ofOneJob().where("id = :id"),
        )
    }
}
