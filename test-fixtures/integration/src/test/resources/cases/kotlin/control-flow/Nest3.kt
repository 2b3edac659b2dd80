import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection

// expect: EpochNotFromClaim
class Nest3 {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int {
        repeat(k) {
            repeat(k) {
                var e = epoch
                repeat(k) {
                    val p = c.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?")
                    p.setLong(1, e)
                    p.setLong(2, e)
                    check(p.executeUpdate() != 0)
                    e += 1
                }
            }
        }
        return 1
    }
}
