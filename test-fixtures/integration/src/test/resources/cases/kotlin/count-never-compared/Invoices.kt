package billing

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.springframework.jdbc.core.JdbcTemplate

class Invoices(private val jdbc: JdbcTemplate) {

    @FencedWrite("invoice")
    fun pay(id: Long, @FencingEpoch epoch: Long) =
        jdbc.update("UPDATE invoice SET status = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", "PAID", epoch, id, epoch)
}
