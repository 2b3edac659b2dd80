import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection

// expect: none
class Good {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int =
        c.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?")
            .apply {
                setLong(1, epoch)
                setLong(2, epoch)
            }
            .executeUpdate()
}
