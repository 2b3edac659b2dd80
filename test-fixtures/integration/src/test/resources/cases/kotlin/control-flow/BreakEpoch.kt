import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection

// expect: EpochNotFromClaim
class BreakEpoch {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int {
        var e = epoch
        for (i in 0 until k) {
            e = System.nanoTime()
            if (b) break
            e = epoch
        }
        val p = c.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?")
        p.setLong(1, e)
        p.setLong(2, e)
        return p.executeUpdate()
    }
}
