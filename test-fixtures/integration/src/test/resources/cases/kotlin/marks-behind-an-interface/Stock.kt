package shop

import dev.fencing.annotations.*
import org.springframework.jdbc.core.JdbcTemplate

interface Claims {
    @ClaimStatement(externalArbiter = "a sequence")
    fun claim(): Long
}

class Stock(private val jdbc: JdbcTemplate) : Step(), Port {
    @FencedWrite("inventory")
    override fun store(@FencingEpoch epoch: Long): Int =
        jdbc.update("UPDATE inventory SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", epoch, epoch)
}

class Delegating(next: Port) : Port by next

class AsFunction(private val stock: Stock) : (Long) -> Int {
    // expect: UnverifiableEpoch
    override fun invoke(@FencingEpoch epoch: Long): Int = stock.store(epoch)
}
