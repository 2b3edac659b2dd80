import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection

// expect: EpochNotFromClaim
class JoinA {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int {
        val e = if (b) h1(epoch) else System.nanoTime()
        return c.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?").use {
            it.setLong(1, e)
            it.setLong(2, e)
            it.executeUpdate()
        }
    }
    fun h1(x: Long) = h2(x)
    fun h2(x: Long) = h3(x)
    fun h3(x: Long) = h4(x)
    fun h4(x: Long) = x
}
