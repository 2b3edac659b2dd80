import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import java.sql.Connection

// expect: FencedOutSwallowed
class Log3 {
    @FencedWrite("inventory")
    fun w(c: Connection, @FencingEpoch epoch: Long, b: Boolean, k: Int): Int {
        val n = c.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?").use { p ->
            p.setLong(1, epoch)
            p.setLong(2, epoch)
            p.executeUpdate()
        }
        if (n == 0) l1()
        return c.prepareStatement("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?").use { q ->
            q.setLong(1, epoch)
            q.setLong(2, epoch)
            q.executeUpdate()
        }
    }
    fun l1() = l2()
    fun l2() = l3()
    fun l3() = println("x")
}
